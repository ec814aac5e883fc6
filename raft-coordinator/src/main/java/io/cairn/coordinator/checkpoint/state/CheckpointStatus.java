package io.cairn.coordinator.checkpoint.state;

import io.cairn.coordinator.checkpoint.value.Coded;

/** The status of a checkpoint. See docs/internals/state-machines.md. */
public enum CheckpointStatus implements Coded {
  /** The checkpoint is requested, and no task has reported yet. */
  REQUESTING,
  /** At least one task has reported. */
  EXECUTING,
  /** Every task has acknowledged, and the metadata is being written. */
  COMMITTING,
  /** The checkpoint is complete and can be restored. */
  COMPLETED,
  /** The checkpoint was aborted. The cause is recorded with it. */
  ABORTED,
  /** The checkpoint was complete, but newer ones are now retained instead. */
  SUBSUMED,
  /** The checkpoint's metadata has been deleted from the blob store. */
  DISCARDED;

  /** Returns whether the checkpoint is neither completed nor aborted yet. */
  public boolean isUnfinished() {
    return this == REQUESTING || this == EXECUTING || this == COMMITTING;
  }

  /** Returns whether the checkpoint is still waiting for acks. */
  public boolean wantsAcks() {
    return this == REQUESTING || this == EXECUTING;
  }
}
