package io.cairn.coordinator.checkpoint.state;

import io.cairn.coordinator.checkpoint.value.Coded;
import io.cairn.coordinator.checkpoint.value.Field;

/** How a job is to stop. */
public enum StopMode implements Coded {
  /** The job stops at once, without a checkpoint. */
  CANCEL,
  /** The sources end, the job takes a final checkpoint, and the sinks commit it. */
  DRAIN,
  /**
   * The sources stop where they are, the job takes a savepoint to continue from, and the sinks
   * commit it.
   */
  SAVEPOINT,
  /** A pending stop with a savepoint is withdrawn, and the job keeps running. */
  @Field(level = 5, feature = "taking a stop back")
  CONTINUE
}
