package io.cairn.admin;

import java.time.Duration;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;

/**
 * Measures how long one call has waited for coordinators. One thread uses an instance, and must
 * read it at least once every {@link #TICK}.
 *
 * <p>On a busy machine, a new JVM needs many seconds for its first request. The coordinators do not
 * cause that delay, so the clock leaves out two kinds of time. First, if the HTTP client is busy
 * with local work when the clock is read, the time since the previous reading is left out. Second,
 * if two readings are more than a tick apart, the excess is left out, because this process was not
 * running then.
 */
final class WaitClock {
  static final Duration TICK = Duration.ofMillis(50);

  /**
   * The maximum time that the clock leaves out. The limit ensures that a command ends even if its
   * process hardly ever gets a processor.
   */
  static final Duration MAX_UNCOUNTED = Duration.ofSeconds(60);

  private final LongSupplier nanoTime;
  private final BooleanSupplier clientIsBusy;
  private final long maxUncountedNanos;
  private final long startNanos;
  private long lastNanos;
  private long countedNanos;

  /** Starts the clock. If {@code maxUncounted} is zero, the clock counts all time. */
  WaitClock(LongSupplier nanoTime, BooleanSupplier clientIsBusy, Duration maxUncounted) {
    this.nanoTime = nanoTime;
    this.clientIsBusy = clientIsBusy;
    this.maxUncountedNanos = maxUncounted.toNanos();
    this.startNanos = nanoTime.getAsLong();
    this.lastNanos = startNanos;
  }

  /** Returns how long the call has waited for coordinators so far. */
  long waitedNanos() {
    long now = nanoTime.getAsLong();
    if (!clientIsBusy.getAsBoolean()) {
      countedNanos += Math.min(now - lastNanos, TICK.toNanos());
    }
    lastNanos = now;
    countedNanos = Math.max(countedNanos, now - startNanos - maxUncountedNanos);
    return countedNanos;
  }
}
