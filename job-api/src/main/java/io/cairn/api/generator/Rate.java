package io.cairn.api.generator;

/**
 * Limits the rate of a generator by computing how many records are due. The caller passes in the
 * time in nanoseconds. This class is not thread-safe.
 */
final class Rate {

  /** The highest rate, which is one record per nanosecond. */
  static final double MAX_PER_SECOND = 1e9;

  /**
   * After a pause, the source emits faster to catch up. It makes up for at most this much lost
   * time.
   */
  private static final long CATCH_UP_NANOS = 100_000_000;

  /**
   * The minimum wait, because shorter waits have too much overhead. The source catches up
   * afterwards, so the average rate is unaffected.
   */
  private static final long MIN_WAIT_NANOS = 1_000_000;

  private final double nanosPerRecord;
  private boolean started;
  private double due;
  private long origin;

  /** Creates a limiter for this many records per second, or without a limit for 0. */
  Rate(double perSecond) {
    this.nanosPerRecord = perSecond > 0 ? 1e9 / perSecond : 0;
  }

  /** Returns how many records are due now, up to a maximum, and counts them as emitted. */
  int due(long now, int atMost) {
    if (nanosPerRecord == 0) {
      return atMost;
    }
    if (!started) {
      started = true;
      origin = now;
    }
    double passed = now - origin;
    due = Math.max(due, passed - Math.max(CATCH_UP_NANOS, nanosPerRecord));
    if (passed < due) {
      return 0;
    }
    int count = (int) Math.min(atMost, 1 + (long) ((passed - due) / nanosPerRecord));
    due += count * nanosPerRecord;
    return count;
  }

  /** Returns the time until the next record is due. */
  long waitNanos(long now) {
    return Math.max(MIN_WAIT_NANOS, (long) (due - (now - origin)));
  }
}
