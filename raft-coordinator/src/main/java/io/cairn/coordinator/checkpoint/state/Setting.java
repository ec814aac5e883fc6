package io.cairn.coordinator.checkpoint.state;

import io.cairn.coordinator.checkpoint.value.Coded;

/**
 * What a person decides about a job's checkpoints and restarts: with the submission, and while it
 * runs. Each has a whole number as its value. A new one needs this line, and whatever it is to
 * change; it is read, written, checked, changed and shown like the others.
 */
public enum Setting implements Coded {
  /** From the request of one to that of the next; 0: no periodic checkpoints. */
  INTERVAL_MILLIS("intervalMillis", 1, 0, Long.MAX_VALUE, 0),
  /** From the request to the end, by the cluster's elapsed time. */
  TIMEOUT_MILLIS("timeoutMillis", 1, 1, Long.MAX_VALUE, 0),
  /** From the end of one to the request of the next. */
  MIN_PAUSE_MILLIS("minPauseMillis", 1, 0, Long.MAX_VALUE, 0),
  /** How many completed ones are kept: their handles are all in memory. */
  RETAINED("retained", 1, 1, 100, 0),
  /** Attempts in a row without a completed checkpoint, after the first. */
  MAX_RESTARTS("maxRestarts", 1, 0, Integer.MAX_VALUE, 0),
  /** From a failure to the next attempt. */
  RESTART_DELAY_MILLIS("restartDelayMillis", 1, 0, Long.MAX_VALUE, 0),
  /**
   * A periodic one waits while so many are in progress. Each holds its acks in memory and its
   * snapshots on the agents' disks; one more that overlaps four others gains nothing.
   */
  MAX_CONCURRENT("maxConcurrent", 1, 1, 4, 1),
  /** So many may fail in a row; one more fails the attempt. -1: any number. */
  TOLERABLE_FAILURES("tolerableFailures", 1, -1, Integer.MAX_VALUE, -1),
  /** The first periodic one of an attempt waits for a part of this. */
  JITTER_MILLIS("jitterMillis", 1, 0, Long.MAX_VALUE, 0),
  /** Not of the policy, see {@link CheckpointSchedule#paused}; 1 or 0. */
  PAUSED("paused", 1, 0, 1, 0),
  /** How often the delay doubles with failures in a row: to 32 times usually, 12 days at most. */
  RESTART_DOUBLINGS("restartDoublings", 1, 0, 20, 5),
  /**
   * Where a task has not got its last barrier so long after the checkpoint began, barriers overtake
   * the records before them; 0: at once, -1: never. Most alignments are shorter than usual.
   */
  ALIGNMENT_TIMEOUT_MILLIS("alignmentTimeoutMillis", 4, -1, Long.MAX_VALUE / 1_000_000, 500),
  /**
   * After a failure at most so much input is processed again; 0: no such goal. Below a second one
   * checkpoint would follow the other on most machines.
   */
  RECOVERY_GOAL_MILLIS("recoveryGoalMillis", 5, 0, Long.MAX_VALUE, 0),
  /** Checkpoints cost at most so much of the job's time; 0: no such goal. */
  OVERHEAD_PERCENT("overheadPercent", 5, 0, 100, 0);

  private final String shown;
  private final int level;
  private final long least;
  private final long most;
  private final long usual;

  Setting(String shown, int level, long least, long most, long usual) {
    this.shown = shown;
    this.level = level;
    this.least = least;
    this.most = most;
    this.usual = usual;
  }

  /** From which format level of the cluster on all members know it. */
  public int level() {
    return level;
  }

  /** What a log or metadata means that does not say it. */
  public long usual() {
    return usual;
  }

  /** Its field in the message of a policy, which was numbered without PAUSED; 0: it has none. */
  public int field() {
    return this == PAUSED ? 0 : code() < PAUSED.code() ? code() : code() - 1;
  }

  /** The name that people and programs outside use. */
  public String shown() {
    return shown;
  }

  /**
   * The value.
   *
   * @throws IllegalArgumentException when it is out of range
   */
  long checked(long value) {
    if (value < least || value > most) {
      throw new IllegalArgumentException(
          "policy.%s must be at %s %d, is %d"
              .formatted(
                  shown, value < least ? "least" : "most", value < least ? least : most, value));
    }
    return value;
  }
}
