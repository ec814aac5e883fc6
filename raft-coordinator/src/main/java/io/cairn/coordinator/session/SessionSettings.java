package io.cairn.coordinator.session;

import io.cairn.protocol.channel.ProofKeys;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/**
 * The part of the configuration that the sessions use.
 *
 * @param leaseMillis how long an agent may go without a message; at least 100
 * @param backpressure the limits on unfinished messages from agents
 * @param agentSecrets the accepted secrets. An agent must prove that it knows one of them. Empty if
 *     no proof is required
 * @param storeIsClaimed tells whether the cluster's blob store already has its owner file. If so,
 *     an agent that finds no owner file must be using a different store
 */
public record SessionSettings(
    long leaseMillis,
    Backpressure.Limits backpressure,
    Optional<ProofKeys> agentSecrets,
    BooleanSupplier storeIsClaimed) {
  private static final int HEARTBEATS_PER_LEASE = 6;

  /** Checks the range. */
  public SessionSettings {
    if (leaseMillis < 100) {
      throw new IllegalArgumentException("agentLeaseMillis must be at least 100: " + leaseMillis);
    }
  }

  /** Creates settings with the default limits. */
  public SessionSettings(long leaseMillis) {
    this(leaseMillis, Backpressure.Limits.DEFAULT);
  }

  /** Creates settings that require no secret from agents. */
  public SessionSettings(long leaseMillis, Backpressure.Limits backpressure) {
    this(leaseMillis, backpressure, Optional.empty(), () -> false);
  }

  /** Returns a copy that requires agents to know one of these secrets. */
  public SessionSettings provenBy(Optional<ProofKeys> secrets) {
    return new SessionSettings(leaseMillis, backpressure, secrets, storeIsClaimed);
  }

  /** Returns a copy that uses this function to check whether the blob store has been claimed. */
  public SessionSettings claimed(BooleanSupplier storeIsClaimed) {
    return new SessionSettings(leaseMillis, backpressure, agentSecrets, storeIsClaimed);
  }

  /**
   * Returns the interval of heartbeats. An agent can miss five of them without losing its lease.
   */
  public long heartbeatMillis() {
    return leaseMillis / HEARTBEATS_PER_LEASE;
  }
}
