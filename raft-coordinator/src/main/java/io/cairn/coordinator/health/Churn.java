package io.cairn.coordinator.health;

import io.cairn.coordinator.alarm.Ages;
import io.cairn.coordinator.checkpoint.state.ClusterState;
import io.cairn.coordinator.replication.Lateness;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * Leaders that follow each other faster than machines die: each is healthy, and given up because it
 * is heard too late.
 *
 * @param leaders that began in the last minute
 * @param latestMillis the longest that the replica which answers has heard another late in that
 *     time
 * @param what is wrong, why, and the way out; for a person
 */
public record Churn(int leaders, long latestMillis, String what) {
  /** One loss and its successor, with a person who moves leadership, are no churn. */
  static final int MANY = 3;

  private static final long LATELY_MILLIS = 60_000;

  /**
   * Null when there is none. Leaders that a person moves, or that end one after the other in an
   * upgrade, are none: nobody was heard late.
   */
  public static @Nullable Churn of(ClusterState state, Ages ages, Lateness lateness) {
    int leaders = ages.leadersWithin(LATELY_MILLIS, state);
    if (leaders < MANY || !lateness.isUnusual()) {
      return null;
    }
    long latest = lateness.latest().toMillis();
    return new Churn(
        leaders,
        latest,
        String.format(
            Locale.ROOT,
            "%d leaders in the last minute: the processors or disks are too busy, or the network"
                + " between coordinators is bad (they hear each other up to %.1f s late); give them"
                + " more of the processors and a disk of their own",
            leaders,
            latest / 1e3));
  }

  /** In a few words. */
  String cause() {
    return String.format(
        Locale.ROOT,
        "busy processors or disks, or a bad network: they are heard %.1f s late",
        latestMillis / 1e3);
  }
}
