package io.cairn.agent.snapshot;

import io.cairn.api.KeyGroupRange;
import io.cairn.storage.snapshot.StoredSnapshot;
import io.cairn.storage.state.database.StateSettings;
import java.nio.file.Path;
import java.util.List;

/**
 * Describes the restore of a task whose operator had a different parallelism when the checkpoint
 * was taken.
 *
 * @param origin the checkpoint to restore
 * @param name the task's name, as {@code operator/instance}
 * @param settings the settings of the state store, with the key groups that the task owns now
 * @param instance the task's index among its operator's tasks now
 * @param parallelism the operator's parallelism now
 * @param old all tasks that the operator had in the checkpoint, in the order of their instances
 * @param target the directory for the restored state, which must be empty or not exist yet; a
 *     temporary directory for the old state is created beside it
 */
public record RescaledTask(
    TaskRestorer.Origin origin,
    String name,
    StateSettings settings,
    int instance,
    int parallelism,
    List<OldTask> old,
    Path target) {

  /** Copies the list. */
  public RescaledTask {
    old = List.copyOf(old);
  }

  /**
   * A task as it was in the checkpoint.
   *
   * @param task its number in the job at that time
   * @param name its name, as {@code operator/instance}
   * @param keyGroups the key groups that it owned
   */
  public record OldTask(int task, String name, StoredSnapshot snapshot, KeyGroupRange keyGroups) {}
}
