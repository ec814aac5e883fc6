package io.cairn.coordinator.state.value;

import io.cairn.coordinator.protocol.value.Coded;

/**
 * A phase that a task reports. The first three phases concern the task's current run, which is part
 * of an attempt of its job. The other three concern a checkpoint.
 */
public enum TaskPhase implements Coded {
  /** The task is deployed, has restored its state, and is processing. */
  RUNNING,
  /** A source has emitted its last record. */
  END_OF_INPUT,
  /** The task failed. */
  FAILED,
  /** The task has received the checkpoint's barrier. */
  STARTED,
  /** The snapshot is on the agent's disk. */
  LOCAL,
  /** The task cannot take its snapshot for the checkpoint. */
  DECLINED;

  /** Returns whether the phase concerns a checkpoint, and not the attempt. */
  public boolean isOfCheckpoint() {
    return switch (this) {
      case RUNNING, END_OF_INPUT, FAILED -> false;
      case STARTED, LOCAL, DECLINED -> true;
    };
  }
}
