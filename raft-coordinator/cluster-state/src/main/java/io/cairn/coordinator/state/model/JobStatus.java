package io.cairn.coordinator.state.model;

import io.cairn.coordinator.protocol.value.Coded;

/** The status of a job. See docs/internals/state-machines.md. */
public enum JobStatus implements Coded {
  /** The job has been submitted, but never deployed. */
  SUBMITTED,
  /** An attempt exists, but not every task runs yet. */
  DEPLOYING,
  /** Every task runs. */
  RUNNING,
  /**
   * The last attempt failed. A checkpoint was in progress, and its snapshots are already on the
   * agents' disks. The job waits for their upload, so that it can restart from that checkpoint.
   */
  SALVAGING,
  /** The last attempt is over, and the job waits for the next one. */
  RESTARTING,
  /** Every source has reached its end, or a user is stopping the job. A final checkpoint is due. */
  STOPPING,
  /** The job has ended with a final checkpoint, which all sinks have committed. */
  FINISHED,
  /** The job has ended after too many restarts without a completed checkpoint. */
  FAILED,
  /** A user has cancelled the job. */
  CANCELLED,
  /**
   * The checkpoint that the next attempt would restore is damaged, and a user must decide what to
   * do.
   */
  HELD;

  /** Returns whether the job has ended permanently, as FINISHED, FAILED or CANCELLED. */
  public boolean isEnded() {
    return this == FINISHED || this == FAILED || this == CANCELLED;
  }

  /** Returns whether the job's attempt is being deployed or is running. */
  public boolean hasLiveAttempt() {
    return this == DEPLOYING || this == RUNNING || this == STOPPING;
  }
}
