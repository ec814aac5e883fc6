package io.cairn.coordinator.leader.loop;

import io.cairn.coordinator.replication.ReplicatedState;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * Transfers the leadership to another coordinator, and limits how often that happens. The same
 * instance is used across terms. Otherwise, if no coordinator could reach the agents, the
 * coordinators would pass the leadership around without a pause. Only the leader's thread may use
 * this class.
 */
public final class LeadershipTransfers {
  /** The pause between two transfers, as a multiple of the agents' lease. */
  private static final long PAUSE_LEASES = 20;

  private final ReplicatedState replicated;
  private final long pauseMillis;
  private final LongSupplier nanoClock;
  private boolean tried;
  private long lastNanos;

  public LeadershipTransfers(ReplicatedState replicated, long leaseMillis, LongSupplier nanoClock) {
    this.replicated = replicated;
    this.pauseMillis = leaseMillis * PAUSE_LEASES;
    this.nanoClock = nanoClock;
  }

  boolean mayTry() {
    long since = TimeUnit.NANOSECONDS.toMillis(nanoClock.getAsLong() - lastNanos);
    return !tried || since >= pauseMillis;
  }

  /** Requests a transfer. Returns whether another coordinator was asked to take over. */
  boolean handOver() {
    replicated.explainHandover("because it reached fewer than half of the agents");
    tried = true;
    lastNanos = nanoClock.getAsLong();
    return replicated.transferLeadership();
  }
}
