package io.cairn.coordinator.alarm;

import java.util.function.LongSupplier;

/**
 * The current time according to the Raft log. The timestamps in the replicated state come from the
 * leader's clock, which may differ from this coordinator's clock. That difference must not cause an
 * alarm, so this class follows the leader's time, which each log entry carries. Between entries,
 * the time advances with the local monotonic clock. This class is thread-safe.
 */
final class LogClock {
  /** A time that is only a little older comes from an older state, and not from another clock. */
  private static final long SET_BACK_MILLIS = 10_000;

  private final LongSupplier nanoClock;
  private long loggedMillis;
  private long loggedAtNanos;

  LogClock(LongSupplier nanoClock) {
    this.nanoClock = nanoClock;
  }

  /**
   * Returns the time in milliseconds since 1970.
   *
   * @param wallMillis the newest time in the log
   */
  synchronized long now(long wallMillis) {
    long nanos = nanoClock.getAsLong();
    long here = loggedMillis + (nanos - loggedAtNanos) / 1_000_000;
    if (loggedMillis == 0 || wallMillis > here || wallMillis < loggedMillis - SET_BACK_MILLIS) {
      loggedMillis = wallMillis;
      loggedAtNanos = nanos;
      return wallMillis;
    }
    return here;
  }
}
