package io.cairn.trial;

import java.util.concurrent.TimeUnit;

/**
 * Holds a source so that a short input has many checkpoints: after each one it may be polled a
 * quarter as often as it was so far. 100 polls have some 15 checkpoints, a million some 50.
 */
final class Pace {
  /**
   * How long a source that is held waits before it asks again: far less than a checkpoint takes.
   */
  static final long PAUSE_NANOS = TimeUnit.MICROSECONDS.toNanos(200);

  private static final int PART = 4;

  private long polls;
  private long allowed = 1;

  /** Whether to wait for the next checkpoint. If not, a poll is counted. */
  boolean isHeld() {
    if (polls >= allowed) {
      return true;
    }
    polls++;
    return false;
  }

  /** A checkpoint has the position. */
  void cut() {
    allowed = polls + 1 + polls / PART;
  }
}
