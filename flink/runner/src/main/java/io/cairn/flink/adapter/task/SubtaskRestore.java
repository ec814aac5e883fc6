package io.cairn.flink.adapter.task;

import io.cairn.api.bare.BareContext;
import io.cairn.flink.adapter.control.ControlClient;
import io.cairn.flink.adapter.operatorstate.SubtaskOperatorState;
import io.cairn.flink.adapter.operatorstate.UnclaimedState;
import io.cairn.flink.adapter.plan.ChainedOperator;
import io.cairn.flink.adapter.plan.Plan;
import io.cairn.flink.adapter.plan.Vertex;
import io.cairn.flink.adapter.savepoint.SubtaskImport;
import java.io.IOException;
import java.util.List;
import java.util.OptionalLong;
import org.apache.flink.runtime.OperatorIDPair;
import org.apache.flink.runtime.checkpoint.TaskStateSnapshot;
import org.apache.flink.runtime.jobgraph.OperatorID;
import org.jspecify.annotations.Nullable;

/**
 * Finds the state with which a subtask's operators open. It comes from Cairn's checkpoint or from a
 * savepoint of Flink. Only the task's thread may use this class.
 */
final class SubtaskRestore {
  private final Plan plan;
  private final Vertex vertex;
  private final BareContext context;
  private final ClassLoader loader;
  private final SubtaskOperatorState state;
  private @Nullable SubtaskImport imported;

  /** Reads what Cairn has restored. If there is nothing, it imports the savepoint of Flink. */
  SubtaskRestore(Plan plan, Vertex vertex, BareContext context, ClassLoader loader)
      throws IOException {
    this.plan = plan;
    this.vertex = vertex;
    this.context = context;
    this.loader = loader;
    List<OperatorID> ids = vertex.operators().stream().map(ChainedOperator::id).toList();
    state = SubtaskOperatorState.open(context.task(), ids, plan.allowsNonRestoredState());
    UnclaimedState.checkKeyed(context, ids, plan.allowsNonRestoredState(), loader);
    if (!state.hasCheckpoint()) {
      importSavepoint();
    }
  }

  private void importSavepoint() throws IOException {
    if (plan.savepoint().isPresent()) {
      List<OperatorIDPair> chain = vertex.operators().stream().map(SubtaskRestore::idsOf).toList();
      imported = new SubtaskImport(plan.savepoint().get().path(), chain, context, loader);
    }
  }

  private static OperatorIDPair idsOf(ChainedOperator operator) {
    return OperatorIDPair.of(
        operator.id(), operator.uidHash().orElse(null), null, operator.uid().orElse(null));
  }

  SubtaskOperatorState state() {
    return state;
  }

  /**
   * Returns the operators' state, or null if they start without any. The parameters are those of
   * {@link ControlClient.Listener#open}.
   */
  @Nullable TaskStateSnapshot complete(byte[] share, OptionalLong restoredId, boolean hasState)
      throws IOException {
    if (!hasState && state.hasCheckpoint()) {
      // The job takes no checkpoints, but Cairn has needed one to rescale, move or end it.
      if (context.isRestoredAfterEnd()) {
        return TaskStateSnapshot.FINISHED_ON_RESTORE;
      }
      List.copyOf(context.rows().names()).forEach(context.rows()::drop);
      importSavepoint();
    }
    TaskStateSnapshot restored = state.restore(share);
    SubtaskImport savepoint = imported;
    imported = null;
    return savepoint == null ? restored : savepoint.complete(restoredId.orElseThrow());
  }
}
