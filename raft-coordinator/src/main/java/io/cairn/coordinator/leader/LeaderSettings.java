package io.cairn.coordinator.leader;

/**
 * The part of the configuration that the leader uses.
 *
 * @param leaseMillis the least time without a message before an agent is declared lost; it must
 *     exceed an election plus a reconnection
 * @param longestLeaseMillis the most that the lease is extended to when messages arrive late; see
 *     {@link io.cairn.process.Patience}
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
