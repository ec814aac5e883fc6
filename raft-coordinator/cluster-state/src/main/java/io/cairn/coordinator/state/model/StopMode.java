package io.cairn.coordinator.state.model;

import io.cairn.coordinator.protocol.value.Coded;
import io.cairn.coordinator.state.value.Field;

/** How a job is to stop. */
public enum StopMode implements Coded {
  /** The job stops at once, without a checkpoint. */
  CANCEL,
  /**
   * The sources stop as if their input had ended. The job then takes a final checkpoint, and the
   * sinks commit it.
   */
  DRAIN,
  /**
   * The sources stop at their current positions. The job takes a savepoint from which it can be
   * continued later, and the sinks commit up to that savepoint.
   */
  SAVEPOINT,
  /** The job does not stop after all. An earlier request to stop with a savepoint is withdrawn. */
  @Field(level = 5, feature = "taking a stop back")
  CONTINUE
}
