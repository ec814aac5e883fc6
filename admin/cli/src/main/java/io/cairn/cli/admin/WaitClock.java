package io.cairn.cli.admin;

import java.time.Duration;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;

/**
 * Measures how long one call has waited for coordinators. Used by one thread, which reads it at
 * least every {@link #TICK}.
 *
 * <p>On a busy machine a new JVM needs many seconds for its first request. That is not the
 * coordinators' fault, so two kinds of time do not count: ticks at whose end the client still has
 * work of its own, and whatever a tick takes beyond its length, because the process did not run.
 */
final class WaitClock {
  static final Duration TICK = Duration.ofMillis(50);

  /** A command ends even if its process hardly ever runs: beyond this, all time counts. */
  static final Duration MAX_UNCOUNTED = Duration.ofSeconds(60);

  private final LongSupplier nanoTime;
  private final BooleanSupplier clientIsBusy;
  private final long maxUncountedNanos;
  private final long startNanos;
  private long lastNanos;
  private long countedNanos;

  /** With a {@code maxUncounted} of zero it is an ordinary clock. */
  WaitClock(LongSupplier nanoTime, BooleanSupplier clientIsBusy, Duration maxUncounted) {
    this.nanoTime = nanoTime;
    this.clientIsBusy = clientIsBusy;
    this.maxUncountedNanos = maxUncounted.toNanos();
    this.startNanos = nanoTime.getAsLong();
    this.lastNanos = startNanos;
  }

  /** Returns the time that counts against the coordinators so far. */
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
