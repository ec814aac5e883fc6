package io.cairn.coordinator.checkpoint.state;

import io.cairn.coordinator.checkpoint.value.Coded;
import io.cairn.coordinator.checkpoint.value.Field;

/** How a job is to stop. */
public enum StopMode implements Coded {
  /** At once, without a checkpoint. */
  CANCEL,
  /** Sources end, a final checkpoint, confirmed commits. */
  DRAIN,
  /** Sources stop where they are, a savepoint to go on from, confirmed commits. */
  SAVEPOINT,
  /** Not at all: a stop with a savepoint is taken back. */
  @Field(level = 5, feature = "taking a stop back")
  CONTINUE
}
