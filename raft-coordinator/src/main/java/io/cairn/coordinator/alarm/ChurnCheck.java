package io.cairn.coordinator.alarm;

import io.cairn.admin.answer.Churn;
import io.cairn.coordinator.cluster.Ages;
import io.cairn.coordinator.replication.Lateness;
import io.cairn.coordinator.state.model.ClusterState;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** Detects that the leader changes too often, although no machine has failed. */
public final class ChurnCheck {
  private ChurnCheck() {}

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
  static String cause(Churn churn) {
    return String.format(
        Locale.ROOT,
        "busy processors or disks, or a bad network: messages arrive %.1f s late",
        churn.latestMillis() / 1e3);
  }
}
