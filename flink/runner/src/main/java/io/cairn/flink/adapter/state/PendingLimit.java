package io.cairn.flink.adapter.state;

import java.time.Duration;
import java.util.function.LongSupplier;

/**
 * Says how many changed rows a cache may keep from the task's store. The task stands still while it
 * writes them for a snapshot, so they must be few at that time. Earlier they may be many, and a row
 * that changes often or ends soon is then written rarely or never.
 *
 * <p>The next snapshot is expected a little earlier than the recent intervals suggest. The limit
 * falls steadily towards that time. It rises again if the snapshot is a whole interval late, and it
 * stays high in a job without checkpoints.
 */
final class PendingLimit {

  /**
   * The limit when a snapshot is due. Writing one row takes one or two microseconds of processor
   * time, and five times as long if many threads compete for the processors.
   */
  static final int LEAST_ROWS = 2 << 10;

  /** The limit when the first snapshot is due. */
  static final int USUAL_ROWS = 16 << 10;

  /** The highest limit. It bounds the pause for an unexpected snapshot, such as a savepoint. */
  static final int MOST_ROWS = 256 << 10;

  /** The limit falls by one row in this time. */
  private static final long NANOS_PER_ROW = 4_000;

  private static final double EARLY = 0.92;

  private final LongSupplier nanoClock;
  private long lastNanos;
  private long interval;
  private long intervalBefore;

  /** The first snapshot is delayed at random, so the lowest limit could last long before it. */
  private int dueRows = USUAL_ROWS;

  /**
   * Creates an instance.
   *
   * @param configured the interval to expect until one has been seen
   */
  PendingLimit(Duration configured, LongSupplier nanoClock) {
    this.nanoClock = nanoClock;
    this.lastNanos = nanoClock.getAsLong();
    this.interval = (long) (configured.toMillis() * 1e6);
    this.intervalBefore = interval;
  }

  /** Notes that the task takes a snapshot now. */
  void snapshot() {
    long now = nanoClock.getAsLong();
    intervalBefore = interval;
    interval = now - lastNanos;
    lastNanos = now;
    dueRows = LEAST_ROWS;
  }

  /** Returns the current limit. */
  int rows() {
    long expected = Math.min(interval, intervalBefore);
    long passed = nanoClock.getAsLong() - lastNanos;
    if (passed / 2 >= expected) {
      return MOST_ROWS;
    }
    double left = Math.max(0, EARLY * expected - passed);
    return (int) Math.min(MOST_ROWS, dueRows + left / NANOS_PER_ROW);
  }
}
