package io.cairn.coordinator.protocol;

import io.cairn.coordinator.protocol.value.Coded;

/** The status of a checkpoint. */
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

  /** Returns whether the checkpoint is SUBSUMED or ABORTED, so that its metadata is to go. */
  public boolean isDiscardable() {
    return this == SUBSUMED || this == ABORTED;
  }

  /** Returns whether the checkpoint cannot be restored, and never will be. */
  public boolean hasEnded() {
    return isDiscardable() || this == DISCARDED;
  }

  /** Returns whether the checkpoint is still waiting for acks. */
  public boolean wantsAcks() {
    return this == REQUESTING || this == EXECUTING;
  }
}
