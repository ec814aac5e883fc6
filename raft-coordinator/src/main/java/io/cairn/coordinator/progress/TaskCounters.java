package io.cairn.coordinator.progress;

import org.jspecify.annotations.Nullable;

/**
 * What an agent says of a task: all that it has done since it began to process.
 *
 * @param attempt with which it began; with another one all figures begin anew
 * @param read records; 0 for a source
 * @param emitted records
 * @param busyMillis processing
 * @param blockedMillis waiting until a receiver takes more
 * @param idleMillis waiting for input; the three are all its time
 * @param still how long it has been standing
 * @param input of a source that knows it; else null
 * @param time of the task's stream; null: it has none
 * @param queuePercent of the buffers that may wait for it, so many do
 * @param health what keeps its input from being read, or its output from arriving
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
   * How far the time of the task's stream has come.
   *
   * @param millis since 1970, or {@link #UNKNOWN}, {@link #SILENT}, {@link #ENDED}
   * @param heldBy the task that has promised the least; -1: itself
   * @param part of its input that has, if it is a source; may be empty
   * @param idle whether all of its input is idle, so that it holds nothing back
   * @param futureAllowed whether it is a source of which the job expects future timestamps
   */
  public record Time(long millis, int heldBy, String part, boolean idle, boolean futureAllowed) {
    /** It has not begun. */
    public static final long UNKNOWN = Long.MIN_VALUE;

    /** There was nothing yet, and nobody waits for the task. */
    public static final long SILENT = Long.MIN_VALUE + 1;

    /** It has ended, with the input. */
    public static final long ENDED = Long.MAX_VALUE;

    /** Of input that is active, and is not expected to be ahead of the clock. */
    public Time(long millis, int heldBy, String part) {
      this(millis, heldBy, part, false, false);
    }

    /** Whether a clock can show it. */
    public boolean isTime() {
      return millis > SILENT && millis < ENDED;
    }
  }

  /** What the task's thread did while it stood. */
  public enum Doing {
    /** It waited for input. */
    IDLE,
    /** User code worked. */
    WORKING,
    /** It waited until a receiver takes more. */
    BLOCKED
  }

  /**
   * For how long the task's thread has read and emitted nothing.
   *
   * @param longestMillis that a call of user code took there before
   */
  public record Still(long millis, Doing doing, long longestMillis) {
    /** It moves. */
    public static final Still NOT = new Still(0, Doing.IDLE, 0);
  }

  /** What a source has read, and what is left, in a unit of its own. */
  public record Input(long read, long left) {
    /** Checks the ranges. */
    public Input {
      if (read < 0 || left < 0) {
        throw new IllegalArgumentException("negative input: " + read + " read, " + left + " left");
      }
    }
  }

  /** Checks the ranges. */
  public TaskCounters {
    if (read < 0 || emitted < 0 || busyMillis < 0 || blockedMillis < 0 || idleMillis < 0) {
      throw new IllegalArgumentException("negative figures of a task");
    }
    queuePercent = Math.min(100, Math.max(0, queuePercent));
  }

  long allMillis() {
    return busyMillis + blockedMillis + idleMillis;
  }

  /** Whether these are of the same run as earlier ones. */
  boolean follows(TaskCounters before) {
    return attempt == before.attempt && allMillis() >= before.allMillis() && read >= before.read;
  }
}
