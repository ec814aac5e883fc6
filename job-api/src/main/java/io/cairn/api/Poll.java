package io.cairn.api;

import java.time.Duration;

/**
 * The result of {@link Source#poll}, which tells the task when to poll again.
 *
 * @param state whether there is more to read
 * @param pauseNanos for {@link State#IDLE}, how long the task waits before the next poll
 */
public record Poll(State state, long pauseNanos) {
  private static final Poll MORE = new Poll(State.MORE, 0);
  private static final Poll END = new Poll(State.END, 0);

  /** Whether there is more to read. */
  public enum State {
    /** There may be more input right now. */
    MORE,
    /** There is no input right now. */
    IDLE,
    /** The input has ended. The source is not polled again, but still takes part in checkpoints. */
    END
  }

  public Poll {
    if (pauseNanos < 0) {
      throw new IllegalArgumentException("pause of " + pauseNanos + " ns is negative");
    }
  }

  public static Poll more() {
    return MORE;
  }

  public static Poll end() {
    return END;
  }

  /**
   * Reports that there is no input now, and asks for the next poll after a pause. Checkpoints go on
   * during the pause.
   */
  public static Poll idle(Duration pause) {
    return new Poll(State.IDLE, Math.max(0, pause.toNanos()));
  }

  /**
   * Does the same as {@link #idle} with a pause in nanoseconds. A negative pause counts as zero.
   */
  public static Poll idleNanos(long pauseNanos) {
    return new Poll(State.IDLE, Math.max(0, pauseNanos));
  }
}
