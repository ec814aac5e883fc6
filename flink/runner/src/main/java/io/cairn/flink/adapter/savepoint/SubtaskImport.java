package io.cairn.flink.adapter.savepoint;

import io.cairn.api.bare.BareContext;
import io.cairn.flink.adapter.state.StoredKeyedState;
import java.io.IOException;
import java.util.List;
import org.apache.flink.runtime.OperatorIDPair;
import org.apache.flink.runtime.checkpoint.TaskStateSnapshot;
import org.jspecify.annotations.Nullable;

/**
 * Imports one subtask's part of a Flink savepoint. It is used only if the subtask has no Cairn
 * snapshot to restore.
 *
 * <p>The keyed state is copied while the task opens, because that may take an hour. The job is
 * still being deployed then, so no checkpoint expires and no task counts as stuck.
 */
public final class SubtaskImport {
  private final FlinkSavepoint savepoint;
  private final List<OperatorIDPair> chain;
  private final BareContext context;
  private final ClassLoader loader;

  /**
   * Copies the keyed state and the timers of a subtask into the empty key-value store of its task.
   *
   * @param chain the operators of the subtask's vertex
   * @throws IOException if a file cannot be read, or the thread is interrupted
   */
  public SubtaskImport(
      String path, List<OperatorIDPair> chain, BareContext context, ClassLoader loader)
      throws IOException {
    this.savepoint = FlinkSavepoint.read(path, loader);
    this.chain = List.copyOf(chain);
    this.context = context;
    this.loader = loader;
    savepoint.copyKeyedState(chain, context);
  }

  /**
   * Returns the subtask's operator state, or null if its operators start as new ones.
   *
   * <p>A job may continue from a Cairn checkpoint while its program still names the Flink
   * savepoint. A subtask that is new in such a job has imported outdated state. In that case, this
   * method deletes the copied keyed state and returns null.
   *
   * @param restoredId Flink's id of the checkpoint or savepoint that the job restores
   */
  public @Nullable TaskStateSnapshot complete(long restoredId) {
    if (restoredId > savepoint.checkpointId()) {
      StoredKeyedState copied = new StoredKeyedState(context.rows(), loader);
      copied.operators().forEach(copied::drop);
      return null;
    }
    return savepoint.stateOf(chain, context.task().instance(), context.task().parallelism());
  }
}
