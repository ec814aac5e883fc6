package io.cairn.coordinator.health;

import io.cairn.coordinator.alarm.Ages;
import io.cairn.coordinator.checkpoint.state.ClusterState;
import io.cairn.coordinator.replication.Lateness;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * A report that the leader changes too often, although no machine has failed. Each leader is
 * healthy, but it is replaced because its messages arrive too late.
 *
 * @param leaders the number of leaders that started in the last minute
 * @param latestMillis the longest delay with which a message from another coordinator reached this
 *     replica in that minute
 * @param what a readable description of the problem, its cause and the remedy
 */
public record Churn(int leaders, long latestMillis, String what) {
  /**
   * The minimum number of new leaders in a minute that counts as churn. Two changes can be
   * harmless, such as a failover followed by a manual transfer.
   */
  static final int MANY = 3;

  private static final long RECENT_MILLIS = 60_000;

  /**
   * Returns the churn, or null if there is none. Manual transfers and rolling upgrades do not
   * count, because no messages are late during them.
   */
  public static @Nullable Churn of(ClusterState state, Ages ages, Lateness lateness) {
    int leaders = ages.leadersWithin(RECENT_MILLIS, state);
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
                + " between coordinators is bad (their messages arrive up to %.1f s "
                + "late); give the coordinators more CPU and dedicated disks",
            leaders,
            latest / 1e3));
  }

  /** Returns the cause in a few words. */
  String cause() {
    return String.format(
        Locale.ROOT,
        "busy processors or disks, or a bad network: messages arrive %.1f s late",
        latestMillis / 1e3);
  }
}
