package io.cairn.agent.tap;

import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Limits the rate at which one tap samples on this agent, and shares that rate among its points.
 *
 * <p>This is a token bucket in the form of the generic cell rate algorithm, with a burst of about a
 * second. A point that has recently had its share may use only half of the bucket. The other half
 * is left for quiet points, so that a busy main output cannot crowd out a rare side output. This
 * class is thread-safe, and a refusal writes nothing that threads share.
 */
final class SamplingPace {
  private static final long SECOND_NANOS = TimeUnit.SECONDS.toNanos(1);

  /** The multiplier of Fibonacci hashing, which scatters numbers that are evenly spaced. */
  private static final long GOLDEN_RATIO = 0x9e3779b97f4a7c15L;

  /** When the bucket will be full again. */
  private final AtomicLong fullAtNanos;

  private volatile long gapNanos = SECOND_NANOS;
  private volatile int points = 1;

  SamplingPace(long nowNanos) {
    this.fullAtNanos = new AtomicLong(nowNanos);
  }

  /** Sets the records per second, and the number of points that share them. */
  void set(int rate, int sharing) {
    gapNanos = SECOND_NANOS / Math.max(1, rate);
    points = Math.max(1, sharing);
  }

  /**
   * Takes a token, if there is one for this point.
   *
   * @param quietNanos the time since the point's last sample
   */
  boolean admits(long nowNanos, long quietNanos) {
    long gap = gapNanos;
    long half = (SECOND_NANOS - gap) / 2;
    long fullAt = fullAtNanos.get();
    // Samples at even intervals would keep hitting the same place in a repeating input.
    long jitter = Math.floorMod((fullAt * GOLDEN_RATIO) >>> Integer.SIZE, gap);
    long tolerance =
        quietNanos > gap * points + jitter
            ? half + Math.max(half, gap)
            : Math.max(0, half - jitter);
    long owed = Math.max(0, fullAt - nowNanos);
    return owed <= tolerance && fullAtNanos.compareAndSet(fullAt, nowNanos + owed + gap);
  }
}
