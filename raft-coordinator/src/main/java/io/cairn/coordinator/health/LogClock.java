package io.cairn.coordinator.health;

import java.util.function.LongSupplier;

/**
 * What time it is by the clock of the log, for "since when" in the replicated state: the clocks of
 * two coordinators may differ, and no alarm should come from that. The log tells the time with each
 * entry; in between it goes on by this process's measure. Thread-safe.
 */
final class LogClock {
  private final LongSupplier nanoClock;
  private long toldMillis;
  private long toldAtNanos;

  LogClock(LongSupplier nanoClock) {
    this.nanoClock = nanoClock;
  }

  /**
   * The time in milliseconds since 1970.
   *
   * @param wallMillis newest time in the log
   */
  synchronized long now(long wallMillis) {
    long nanos = nanoClock.getAsLong();
    long here = toldMillis + (nanos - toldAtNanos) / 1_000_000;
    if (toldMillis == 0 || wallMillis > here) {
      toldMillis = wallMillis;
      toldAtNanos = nanos;
      return wallMillis;
    }
    return here;
  }
}
