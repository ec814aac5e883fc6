package io.cairn.coordinator.leader.loop;

import io.cairn.api.SinceLevel;
import io.cairn.coordinator.replication.ReplicatedState;
import io.cairn.coordinator.sickness.WordedCauses;
import io.cairn.coordinator.state.member.LeaderChange;
import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Transfers the leadership to another coordinator, and limits how often that happens. The same
 * instance is used across terms. Otherwise, if no coordinator could reach the agents, the
 * coordinators would pass the leadership around without a pause. Only the leader's thread may use
 * this class.
 */
public final class LeadershipTransfers {
  /** The pause between two transfers, as a multiple of the agents' lease. */
  private static final long PAUSE_LEASES = 20;

  /** A transfer that has ended with the same leader is repeated so often without a pause. */
  private static final int RETRIES = 2;

  private static final String REASON = "because it reached fewer than half of the agents";

  private final ReplicatedState replicated;
  private final long pauseMillis;
  private final LongSupplier nanoClock;
  private boolean tried;
  private int retries;
  private @Nullable LeaderChange left;
  private long lastNanos;

  public LeadershipTransfers(ReplicatedState replicated, long leaseMillis, LongSupplier nanoClock) {
    this.replicated = replicated;
    this.pauseMillis = leaseMillis * PAUSE_LEASES;
    this.nanoClock = nanoClock;
  }

  boolean mayTry() {
    long since = TimeUnit.NANOSECONDS.toMillis(nanoClock.getAsLong() - lastNanos);
    return !tried || since >= pauseMillis || (retries < RETRIES && hasComeBack());
  }

  /**
   * A transfer has failed if this coordinator has won the election that followed, or if its
   * successor has died or handed back.
   */
  private boolean hasComeBack() {
    LeaderChange now = replicated.state().members().lastLeader();
    return now != null
        && left != null
        && now.number() > left.number()
        && now.number() <= left.number() + 2
        && now.leader().equals(left.leader());
  }

  /**
   * Requests a transfer. Returns whether another coordinator was asked to take over.
   *
   * @param hasReachedAgents whether this leader has had the agents. If it has not, it passes over
   *     the coordinators that have just handed over for the same reason
   */
  boolean handOver(boolean hasReachedAgents) {
    replicated.explainHandover(REASON, true);
    long failedSince = left != null && hasComeBack() ? left.number() : Long.MAX_VALUE;
    retries = hasComeBack() ? retries + 1 : 0;
    left = replicated.state().members().lastLeader();
    tried = true;
    lastNanos = nanoClock.getAsLong();
    Set<String> failed = new HashSet<>();
    for (LeaderChange change : replicated.state().members().leaders().descendingValues()) {
      failed.add(change.leader());
      if (change.number() <= failedSince && (hasReachedAgents || !followsLack(change))) {
        break;
      }
    }
    return failed.size() < 2
        ? replicated.transferLeadership()
        : replicated.transferLeadershipExcept(failed);
  }

  private boolean followsLack(LeaderChange change) {
    return replicated.state().hasLevel(SinceLevel.OUTCOMES)
        ? change.lackedAgents()
        : WordedCauses.isLackOfAgents(change.cause());
  }
}
