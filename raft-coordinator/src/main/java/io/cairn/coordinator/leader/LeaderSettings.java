package io.cairn.coordinator.leader;

/**
 * The part of the configuration that the leader uses.
 *
 * @param leaseMillis the normal length of an agent's lease, which is the time that the agent may
 *     stay silent before it is declared lost. It must be longer than a Raft election plus the
 *     agent's reconnection
 * @param longestLeaseMillis the length up to which the lease is extended when messages arrive late;
 *     see {@link io.cairn.process.Patience}
 */
public record LeaderSettings(long leaseMillis, long longestLeaseMillis) {
  /** Checks that the lease is at least 100 ms. */
  public LeaderSettings {
    if (leaseMillis < 100) {
      throw new IllegalArgumentException("agentLeaseMillis must be at least 100: " + leaseMillis);
    }
  }

  /** Creates settings with a fixed lease. */
  public LeaderSettings(long leaseMillis) {
    this(leaseMillis, leaseMillis);
  }
}
