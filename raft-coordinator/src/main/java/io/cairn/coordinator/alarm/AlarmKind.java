package io.cairn.coordinator.alarm;

import java.util.Locale;

/** What is wrong, for programs. Among equally severe alarms an earlier kind comes first. */
public enum AlarmKind {
  /** Nobody leads, or there is no majority: nothing is decided. */
  NO_LEADER,
  /** Replicas differ, or one belongs to another cluster. */
  DIVERGED,
  /** A coordinator does not reach the blob store. */
  STORE,
  /** A job ended after too many restarts. */
  JOB_FAILED,
  /** A job waits for a person. */
  JOB_HELD,
  /** A job should run, and does not. */
  JOB_NOT_RUNNING,
  /** A job runs for a while, fails, and begins again. */
  JOB_KEEPS_FAILING,
  /** A sink's store does not take its output, or too slowly. */
  OUTPUT_WAITS,
  /** A source cannot read from its server. */
  INPUT_UNREACHABLE,
  /** A job has something to do, and does nothing. */
  JOB_STANDS_STILL,
  /** A job's watermark does not move, although records come or wait. */
  WATERMARK_STALLED,
  /** A job's watermark is ahead of the clock. */
  WATERMARK_AHEAD,
  /** Files of a job's checkpoints are lost in the blob store. */
  FILES_MISSING,
  /** No checkpoint of a job has completed for too long. */
  NO_CHECKPOINT,
  /** Checkpoints were aborted since the last one that was completed. */
  CHECKPOINT_ABORTED,
  /** A checkpoint takes much longer than others did. */
  CHECKPOINT_LATE,
  /** A coordinator does not answer, or is behind. */
  COORDINATOR,
  /** Leaders follow each other too fast. */
  CHURN,
  /** A coordinator's clock differs from the others'. */
  CLOCK,
  /** Two agents do not reach each other. */
  LINK,
  /** An agent is lost. */
  AGENT_LOST,
  /** A job reads timestamps far ahead of the clock. */
  FUTURE_TIMESTAMPS,
  /** A job drops late records. */
  LATE_RECORDS,
  /** A job skips bad records, or writes them as dead letters. */
  BAD_RECORDS,
  /** A person drains an agent. */
  AGENT_DRAINS,
  /** A person has paused a job's checkpoints. */
  PAUSED;

  /** As programs read it: {@code job-failed}. */
  public String word() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }
}
