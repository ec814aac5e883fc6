package io.cairn.trial;

import java.util.concurrent.TimeUnit;

/**
 * Throttles a source, so that even a short input spans many checkpoints. After each checkpoint, the
 * source may be polled only about a quarter as many times as it has been polled so far. It must
 * then wait for the next checkpoint. So an input of 100 polls spans about 15 checkpoints, and an
 * input of a million polls spans about 50.
 */
final class SourceThrottle {
  /** How long a throttled source pauses before it tries again. A checkpoint takes much longer. */
  static final long PAUSE_NANOS = TimeUnit.MICROSECONDS.toNanos(200);

  private static final int GROWTH_DIVISOR = 4;

  private long polls;
  private long allowed = 1;

  /** Returns whether the source must wait for the next checkpoint. If not, counts one poll. */
  boolean isThrottled() {
    if (polls >= allowed) {
      return true;
    }
    polls++;
    return false;
  }

  /** Allows more polls, because a checkpoint has recorded the source's position. */
  void checkpointTaken() {
    allowed = polls + 1 + polls / GROWTH_DIVISOR;
  }
}
