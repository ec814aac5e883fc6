package io.cairn.coordinator.protocol;

import io.cairn.coordinator.protocol.value.Attempt;

/**
 * Says which run of a task takes part in a checkpoint. A task's messages carry the attempt in which
 * the task began. That attempt is older than the checkpoint's if the task kept running while other
 * tasks of its job restarted.
 */
public interface TaskAttempts {
  /** All tasks began with the attempt that takes the checkpoint. */
  TaskAttempts WHOLE = (checkpoint, task) -> checkpoint.attempt();

  /** Returns the attempt in which the run began. The task's number may be out of range. */
  Attempt began(CheckpointState checkpoint, int task);
}
