package io.cairn.coordinator.progress;

import io.cairn.protocol.WaitHistogram;

/**
 * Chooses the checkpoint interval for a commit goal. This class has no side effects.
 *
 * <p>A record first waits for the next checkpoint to begin, for an evenly spread part of the
 * interval. It then waits for that checkpoint and the sink's commit, which is called the
 * <em>latency</em> here. The agents measure the latencies, so the share of late records can be
 * computed for any interval. The longest interval with few enough is the cheapest.
 */
final class CommitInterval {
  /** A goal allows twice this share of late records. The next minute may be worse than the last. */
  private static final double LATE_SHARE = 0.005;

  /** The rest of the goal is left for the irregularity of the checkpoints' starts. */
  private static final double USED_GOAL = 0.92;

  /**
   * No interval is shorter than this part of the goal. That would buy little time with many
   * checkpoints.
   */
  private static final double SHORTEST = 0.25;

  /** This share of the checkpoints is committed before the next one begins. */
  private static final double FINISHED_SHARE = 0.9;

  private static final double STEP = 0.98;

  private CommitInterval() {}

  /** Returns the interval for a sink with these latencies, of which there must be at least one. */
  static long choose(WaitHistogram latencies, long goalMillis) {
    double limit = USED_GOAL * goalMillis;
    // Checkpoints that overlap slow each other down. A shorter interval would then lengthen the
    // waits, and so lead to a still shorter one.
    double shortest = Math.max(SHORTEST * goalMillis, latencies.quantileMillis(FINISHED_SHARE));
    // Records that a stall makes late at every interval are no reason for a short one.
    double allowed = Math.max(LATE_SHARE, lateShare(latencies, shortest, limit) + LATE_SHARE / 2);
    double interval = limit;
    while (interval > shortest && lateShare(latencies, interval, limit) > allowed) {
      interval *= STEP;
    }
    return Math.round(Math.max(shortest, interval));
  }

  private static double lateShare(WaitHistogram latencies, double interval, double limit) {
    return latencies.mean(
        latency -> Math.max(0, Math.min(1, (interval + latency - limit) / interval)));
  }
}
