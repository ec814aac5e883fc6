package io.cairn.api.files;

/**
 * Limits the rate of a file source by spreading its records evenly over time. The caller passes in
 * the time in nanoseconds. This class is not thread-safe.
 */
final class RecordRateLimit {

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

  private final long nanosPerRecord;
  private boolean started;
  private long due;

  /**
   * Creates a limiter.
   *
   * @param perSecond the number of records per second, or 0 for no limit
   */
  RecordRateLimit(double perSecond) {
    this.nanosPerRecord = perSecond > 0 ? Math.max(1, Math.round(1e9 / perSecond)) : 0;
  }

  /** Returns how long to wait before the next record, or 0 if it is due. */
  long waitNanos(long now) {
    if (nanosPerRecord == 0 || !started || due - now <= 0) {
      return 0;
    }
    return Math.max(MIN_WAIT_NANOS, due - now);
  }

  /** Notes that a record was emitted. */
  void emitted(long now) {
    long behind = Math.min(now - due, CATCH_UP_NANOS);
    due = (started ? now - behind : now) + nanosPerRecord;
    started = true;
  }
}
