package io.cairn.coordinator.session;

import io.cairn.protocol.channel.ProofKeys;
import io.cairn.protocol.v1.CoordinatorMessage;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;

/**
 * The part of the configuration that the coordinator's sessions with agents use.
 *
 * @param leaseMillis how long an agent may stay silent before it is declared lost; at least 100
 * @param shortestLeaseMillis the length to which the lease may shrink
 * @param backpressure the limits on messages from agents that have arrived but are not fully
 *     processed yet
 * @param agentSecrets the accepted secrets. An agent must prove that it knows one of them. Empty if
 *     no proof is required
 * @param storeIsClaimed tells whether the cluster's blob store already has the file that names this
 *     cluster as its owner. If so, an agent that finds no such file must be using a different store
 * @param currentLeaseMillis gives the lease as it has adapted to delays
 */
public record SessionSettings(
    long leaseMillis,
    long shortestLeaseMillis,
    Backpressure.Limits backpressure,
    Optional<ProofKeys> agentSecrets,
    BooleanSupplier storeIsClaimed,
    LongSupplier currentLeaseMillis) {
  private static final int HEARTBEATS_PER_LEASE = 6;

  /** Checks that the lease is at least 100 ms. */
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
    this(leaseMillis, leaseMillis, backpressure, Optional.empty(), () -> false, () -> leaseMillis);
  }

  /** Returns a copy whose heartbeats are frequent enough for a lease of this length. */
  public SessionSettings shortestLease(long millis) {
    return new SessionSettings(
        leaseMillis, millis, backpressure, agentSecrets, storeIsClaimed, currentLeaseMillis);
  }

  /** Returns a copy that requires agents to know one of these secrets. */
  public SessionSettings provenBy(Optional<ProofKeys> secrets) {
    return new SessionSettings(
        leaseMillis,
        shortestLeaseMillis,
        backpressure,
        secrets,
        storeIsClaimed,
        currentLeaseMillis);
  }

  /**
   * Returns a copy that uses this function to check whether the blob store already names this
   * cluster as its owner.
   */
  public SessionSettings claimed(BooleanSupplier storeIsClaimed) {
    return new SessionSettings(
        leaseMillis,
        shortestLeaseMillis,
        backpressure,
        agentSecrets,
        storeIsClaimed,
        currentLeaseMillis);
  }

  /** Returns a copy that tells agents when the lease has grown. */
  public SessionSettings adaptedLease(LongSupplier millis) {
    return new SessionSettings(
        leaseMillis, shortestLeaseMillis, backpressure, agentSecrets, storeIsClaimed, millis);
  }

  /**
   * Begins an answer to a hello or a heartbeat. An agent that gives up a slow leader only adds to
   * that leader's work. So while the lease is longer than usual, the answer tells the agent to wait
   * for half of it. The other half remains for replacing a connection that is really broken.
   */
  CoordinatorMessage.Builder answer() {
    long lease = currentLeaseMillis.getAsLong();
    return CoordinatorMessage.newBuilder().setPatienceMillis(lease > leaseMillis ? lease / 2 : 0);
  }

  /**
   * Returns the interval of heartbeats. An agent can miss five of them without losing its lease.
   */
  public long heartbeatMillis() {
    return shortestLeaseMillis / HEARTBEATS_PER_LEASE;
  }
}
