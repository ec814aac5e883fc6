package io.cairn.coordinator.state.model;

import io.cairn.coordinator.protocol.value.Attempt;
import io.cairn.coordinator.protocol.value.Coded;

/** The status of a job's {@linkplain Attempt attempt}. See docs/internals/state-machines.md. */
public enum AttemptStatus implements Coded {
  /** The tasks are placed, but not all of them have reported RUNNING. */
  DEPLOYING,
  /** Every task has reported RUNNING. */
  RUNNING,
  /** A task failed or its agent was lost, so the attempt will be replaced. */
  FAILED,
  /** The job has ended. */
  ENDED;

  /**
   * Returns whether the status is DEPLOYING or RUNNING, in which the attempt's tasks occupy slots.
   */
  public boolean isLive() {
    return this == DEPLOYING || this == RUNNING;
  }
}
