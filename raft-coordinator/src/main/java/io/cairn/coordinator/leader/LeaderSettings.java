package io.cairn.coordinator.leader;

/**
 * The part of the configuration that the leader uses.
 *
 * @param leaseMillis the minimum time without a message before an agent is declared lost. It must
 *     be longer than an election and a reconnection take together
 * @param longestLeaseMillis the upper limit of the lease, which is extended when messages arrive
 *     late; see {@link io.cairn.process.Patience}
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
