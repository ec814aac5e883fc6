package io.cairn.coordinator.leader.loop;

/**
 * The part of the configuration that the leader uses.
 *
 * @param leaseMillis the normal length of an agent's lease, which is the time that the agent may
 *     stay silent before it is declared lost. It must be longer than a Raft election plus the
 *     agent's reconnection
 * @param longestLeaseMillis the length up to which the lease is extended when messages arrive late;
 *     see {@link io.cairn.process.Patience}
 * @param shortestLeaseMillis the length to which the lease shrinks while the leadership is stable
 *     and messages arrive on time
 * @param selfHealing whether sick agents are excluded
 */
public record LeaderSettings(
    long leaseMillis, long longestLeaseMillis, long shortestLeaseMillis, boolean selfHealing) {
  /** Checks that the lease is at least 100 ms. */
  public LeaderSettings {
    if (Math.min(leaseMillis, shortestLeaseMillis) < 100) {
      throw new IllegalArgumentException(
          "agentLeaseMillis must be at least 100: " + Math.min(leaseMillis, shortestLeaseMillis));
    }
  }

  /** Creates settings with which sick agents are excluded. */
  public LeaderSettings(long leaseMillis, long longestLeaseMillis, long shortestLeaseMillis) {
    this(leaseMillis, longestLeaseMillis, shortestLeaseMillis, true);
  }

  /** Creates settings with a lease that may grow, but never shrinks. */
  public LeaderSettings(long leaseMillis, long longestLeaseMillis) {
    this(leaseMillis, longestLeaseMillis, leaseMillis);
  }

  /** Creates settings with a fixed lease. */
  public LeaderSettings(long leaseMillis) {
    this(leaseMillis, leaseMillis);
  }
}
