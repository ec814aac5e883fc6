package io.cairn.localcluster;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.cairn.admin.AdminClient;
import io.cairn.admin.AdminException;
import io.cairn.admin.answer.ClusterInfo;
import io.cairn.admin.answer.HealthInfo;
import java.time.Duration;
import java.util.Collection;

/** Finds the leader by asking the coordinators. */
public final class Leaders {
  private Leaders() {}

  /** Waits until one of the coordinators in {@code among} is the leader, and returns its id. */
  @CanIgnoreReturnValue
  public static String await(Duration bound, AdminClient admin, Collection<String> among) {
    return Await.value(
        bound, () -> admin.cluster().leaderId(), among::contains, "one of " + among + " leads");
  }

  /**
   * Returns the current leader with its term.
   *
   * @throws AdminException if the cluster has no leader
   */
  public static ClusterInfo.Leader current(AdminClient admin) throws InterruptedException {
    ClusterInfo.Leader leader = admin.cluster().leader();
    if (leader == null) {
      throw new AdminException("the cluster names no leader");
    }
    return leader;
  }

  /** Waits until all coordinators have the same state at the same index of the log. */
  @CanIgnoreReturnValue
  public static HealthInfo awaitEqualStates(Duration bound, AdminClient admin) {
    return Await.value(
        bound,
        admin::health,
        health -> health.status().equals("ok"),
        "all replicas have the same state");
  }
}
