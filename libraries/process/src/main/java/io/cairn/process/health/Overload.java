package io.cairn.process.health;

import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.util.Collection;
import java.util.concurrent.TimeUnit;
import java.util.function.DoubleSupplier;

/**
 * Tells a busy machine from a sick one. While a probe is in trouble, this class measures how long
 * the process needs to get a little processor time. Everything else is slowed down as much, so the
 * trouble must last that much longer before it counts.
 *
 * <p>The measurement also sees the limit of a container, which the load average does not. One
 * thread may call {@link #look}, and any thread may call the other methods.
 */
public final class Overload {
  /** A scheduler lets a thread that wakes up run at once, but only for a few milliseconds. */
  private static final long SAMPLE_NANOS = TimeUnit.MILLISECONDS.toNanos(30);

  /** The ordinary time limits are enough while so many threads compete for each core. */
  private static final double ORDINARY_SLOWDOWN = 4;

  /** Even on the busiest machine, a trouble counts after so many times the ordinary patience. */
  private static final double MAX_FACTOR = 6;

  private static final double MAX_SLOWDOWN = ORDINARY_SLOWDOWN * MAX_FACTOR;

  private final DoubleSupplier slowdown;
  private double sum;
  private long samples;
  private volatile double factor = 1;

  /** Creates a measurement of this process. */
  public Overload() {
    this(Overload::measure);
  }

  Overload(DoubleSupplier slowdown) {
    this.slowdown = slowdown;
  }

  /**
   * Takes a sample if one of the process's probes is in trouble. That may take most of a second.
   */
  public void look(Collection<Reading> probes) {
    if (probes.stream().allMatch(probe -> probe.troubleMillis() == 0)) {
      sum = 0;
      samples = 0;
      factor = 1;
    } else {
      sum += Math.min(MAX_SLOWDOWN, slowdown.getAsDouble());
      samples++;
      factor = Math.max(1, sum / samples / ORDINARY_SLOWDOWN);
    }
  }

  /** Returns the reading without the part of its failing time that the load explains. */
  public Reading discounted(Reading probe) {
    return new Reading(
        probe.troubleMillis(),
        (long) (probe.failingMillis() / factor),
        probe.healthyMillis(),
        probe.why());
  }

  /** Returns the time to wait instead of this ordinary one. */
  public long stretched(long millis) {
    return (long) (millis * factor);
  }

  /** Returns the elapsed time of a short computation, divided by its processor time. */
  private static double measure() {
    ThreadMXBean threads = ManagementFactory.getThreadMXBean();
    if (!threads.isCurrentThreadCpuTimeSupported() || !threads.isThreadCpuTimeEnabled()) {
      return 1;
    }
    long end = threads.getCurrentThreadCpuTime() + SAMPLE_NANOS;
    long begun = System.nanoTime();
    double ratio = 1;
    while (ratio < MAX_SLOWDOWN && threads.getCurrentThreadCpuTime() < end) {
      ratio = (double) (System.nanoTime() - begun) / SAMPLE_NANOS;
    }
    return ratio;
  }
}
