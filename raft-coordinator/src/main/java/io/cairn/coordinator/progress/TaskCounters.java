package io.cairn.coordinator.progress;

import org.jspecify.annotations.Nullable;

/**
 * The metrics that an agent reports for a task in a heartbeat. The counters are totals since the
 * task started processing. The busy, blocked and idle times add up to the task's running time.
 *
 * @param attempt the number of the job's execution attempt in which the task started. When the task
 *     is restarted in a later attempt, all counters begin again at zero.
 * @param read the number of records read, which is 0 for a source
 * @param emitted the number of records emitted
 * @param busyMillis the time spent processing, or waiting for asynchronous calls
 * @param blockedMillis the time spent blocked by backpressure
 * @param idleMillis the time spent waiting for input
 * @param still how long the task has made no progress
 * @param input how much input the task has read and how much is left. It is null unless the task is
 *     a source that reports these amounts.
 * @param time the task's watermark, or null if the task does not use event time
 * @param queuePercent how full the task's input buffers are
 * @param health the task's problems with reading input and delivering output
 */
public record TaskCounters(
    long attempt,
    long read,
    long emitted,
    long busyMillis,
    long blockedMillis,
    long idleMillis,
    Still still,
    @Nullable Input input,
    @Nullable Time time,
    int queuePercent,
    TaskHealth health) {

  /**
   * The watermark of a task.
   *
   * @param millis milliseconds since the epoch, or one of the special values {@link #UNKNOWN},
   *     {@link #IDLE_WITHOUT_RECORDS} and {@link #ENDED}
   * @param heldBy the upstream task with the lowest watermark, or -1 if the task determines its own
   *     watermark
   * @param split for a source, the name of the split with the lowest watermark. The name may be
   *     empty.
   * @param idle whether all input of the task is idle. If so, the task does not hold back the
   *     watermarks of downstream tasks.
   * @param futureAllowed whether the task is a source that is allowed to have timestamps in the
   *     future
   */
  public record Time(long millis, int heldBy, String split, boolean idle, boolean futureAllowed) {
    /** The task has no watermark yet. */
    public static final long UNKNOWN = Long.MIN_VALUE;

    /** The task is idle and has never read a record. No other task waits for its watermark. */
    public static final long IDLE_WITHOUT_RECORDS = Long.MIN_VALUE + 1;

    /** The task's input has ended. */
    public static final long ENDED = Long.MAX_VALUE;

    /**
     * Creates the watermark of a task that is not idle and is not allowed to have timestamps in the
     * future.
     */
    public Time(long millis, int heldBy, String split) {
      this(millis, heldBy, split, false, false);
    }

    /** Returns whether {@link #millis} is a real timestamp and not one of the special values. */
    public boolean isTime() {
      return millis > IDLE_WITHOUT_RECORDS && millis < ENDED;
    }
  }

  /** What the task's thread was doing while it made no progress. */
  public enum Doing {
    /** The thread was waiting for input. */
    IDLE,
    /** The thread was running user code. */
    WORKING,
    /** The thread was blocked by backpressure. */
    BLOCKED,
    /**
     * The thread was waiting for the answers to asynchronous calls. That is never a stall, because
     * each call has a timeout.
     */
    CALLING
  }

  /**
   * How long the task's thread has neither read nor emitted a record.
   *
   * @param longestMillis the longest time that this thread has previously spent in one call into
   *     user code
   * @param stuckMillis how long it has been in its present call of the job's code, not counting
   *     backpressure and outages
   * @param stuckIn the method in which it is stuck
   */
  public record Still(
      long millis, Doing doing, long longestMillis, long stuckMillis, String stuckIn) {
    /** Creates the value of a task that is not stuck in one call. */
    public Still(long millis, Doing doing, long longestMillis) {
      this(millis, doing, longestMillis, 0, "");
    }

    /** The value for a task that is making progress. */
    public static final Still NOT = new Still(0, Doing.IDLE, 0);
  }

  /** How much input a source has read and how much is left, in a unit that the source chooses. */
  public record Input(long read, long left) {
    /** Rejects negative amounts. */
    public Input {
      if (read < 0 || left < 0) {
        throw new IllegalArgumentException("negative input: " + read + " read, " + left + " left");
      }
    }
  }

  /** Rejects negative counters, and clamps the queue percentage to the range 0 to 100. */
  public TaskCounters {
    if (read < 0 || emitted < 0 || busyMillis < 0 || blockedMillis < 0 || idleMillis < 0) {
      throw new IllegalArgumentException("a task has reported a negative counter");
    }
    queuePercent = Math.min(100, Math.max(0, queuePercent));
  }

  /** Returns the time for which the task has been running. */
  public long allMillis() {
    return busyMillis + blockedMillis + idleMillis;
  }

  /** Returns whether these counters continue the given earlier ones, without a restart. */
  public boolean follows(TaskCounters before) {
    return attempt == before.attempt && allMillis() >= before.allMillis() && read >= before.read;
  }
}
