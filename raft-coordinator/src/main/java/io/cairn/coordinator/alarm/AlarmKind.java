package io.cairn.coordinator.alarm;

import java.util.Locale;

/** The machine-readable kind of an alarm. Alarms of equal severity are sorted in this order. */
public enum AlarmKind {
  /** There is no leader or no majority, so the cluster can decide nothing. */
  NO_LEADER,
  /** The states of the replicas differ, or one replica belongs to another cluster. */
  DIVERGED,
  /** The log was restored from an old copy, and all jobs wait for a user. */
  OLD_LOG,
  /** A coordinator cannot reach the blob store. */
  STORE,
  /** A job ended after too many restarts. */
  JOB_FAILED,
  /**
   * A job is HELD and waits for a user's decision. Its checkpoint is damaged, or it keeps killing
   * its agents.
   */
  JOB_HELD,
  /** A job should be running, but is not. */
  JOB_NOT_RUNNING,
  /** A job fails and restarts repeatedly. */
  JOB_KEEPS_FAILING,
  /** The external system behind a sink accepts the job's output too slowly or not at all. */
  OUTPUT_WAITS,
  /** A source cannot read from its server. */
  INPUT_UNREACHABLE,
  /** A job has work to do, but makes no progress. */
  JOB_STANDS_STILL,
  /** A job's watermark does not advance, although records are arriving or waiting. */
  WATERMARK_STALLED,
  /** A job's watermark is ahead of the clock. */
  WATERMARK_AHEAD,
  /** Files that belong to a job's checkpoints are missing from the blob store. */
  FILES_MISSING,
  /** No checkpoint of a job has completed for too long. */
  NO_CHECKPOINT,
  /** Checkpoints were aborted since the last one that was completed. */
  CHECKPOINT_ABORTED,
  /** A checkpoint is taking much longer than earlier ones did. */
  CHECKPOINT_LATE,
  /** More than 1 % of a job's records keep missing its commit goal. */
  COMMIT_GOAL,
  /** A coordinator does not answer, or lags behind the leader's log. */
  COORDINATOR,
  /** The leader changes too often. */
  CHURN,
  /** A coordinator's clock differs from the others'. */
  CLOCK,
  /** An agent sends heartbeats, but cannot do its work. */
  AGENT_SICK,
  /** A DataNode is avoided, new files have no redundancy, or a directory is filling up. */
  STORE_DEGRADED,
  /** Two agents cannot reach each other. */
  LINK,
  /** An agent is lost. */
  AGENT_LOST,
  /** A job may have ended an agent's process a short time ago, and the agent is back. */
  AGENT_KILLED,
  /** A task keeps running although it was cancelled. */
  TASK_NOT_STOPPED,
  /** A job has changed the default time zone or locale of an agent that runs other jobs. */
  JVM_DEFAULTS_CHANGED,
  /** Threads of a job keep running although its class loader is closed. */
  THREADS_LEFT,
  /** No agent has room to be the standby of some of a job's tasks. */
  STANDBY_MISSING,
  /** A standby cannot copy the state of its tasks. */
  STANDBY_CANNOT_COPY,
  /** A standby copies more slowly than the job takes checkpoints. */
  STANDBY_BEHIND,
  /** A standby is in the same zone as its tasks, although the cluster has several zones. */
  STANDBY_SAME_ZONE,
  /** A drain or a rescale waits for free slots, or for an agent that cannot copy state. */
  MOVE_WAITS,
  /** A job with a range of parallelism cannot follow its load. */
  SCALING,
  /** The upgrade of a job was rolled back a short time ago. */
  UPGRADE_ROLLED_BACK,
  /** Files of a job's checkpoints were lost a short time ago, and have been replaced. */
  FILES_REPLACED,
  /** A job reads timestamps far ahead of the clock. */
  FUTURE_TIMESTAMPS,
  /** A job drops late records. */
  LATE_RECORDS,
  /** A job skips bad records, or writes them as dead letters. */
  BAD_RECORDS,
  /** A user is draining an agent. */
  AGENT_DRAINS,
  /** A user has paused a job's checkpoints. */
  PAUSED;

  /** Returns the name that the HTTP API uses, such as {@code job-failed}. */
  public String word() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }
}
