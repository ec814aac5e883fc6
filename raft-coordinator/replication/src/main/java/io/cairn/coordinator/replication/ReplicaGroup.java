package io.cairn.coordinator.replication;

import io.cairn.process.HostPort;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/**
 * Inspects and changes the voters and the leader of a running Raft group. All methods are
 * thread-safe and do not block.
 */
public interface ReplicaGroup {
  /** Returns the current status of this replica. */
  ReplicaStatus status();

  /** Returns the entry at which this replica waits for a leader's decision, if there is one. */
  default Optional<HeldEntry> heldEntry() {
    return Optional.empty();
  }

  /** Returns whether this replica began with an empty disk, and may not vote yet. */
  default boolean isRebuilding() {
    return false;
  }

  /**
   * Returns the hash of the state at a log index. The result is empty if this replica has not
   * applied that index yet or no longer remembers the hash.
   */
  OptionalLong stateHashAt(long index);

  /**
   * Works like {@link #stateHashAt}, but the hash leaves out the texts for people at every format
   * level. It therefore does not depend on which release has applied an entry.
   */
  OptionalLong hashWithoutTextsAt(long index);

  /**
   * Sends the log to a replica that is no voter, until it may vote. The future fails like that of
   * {@link #change}. A group without a log of its own has nothing to send.
   *
   * @param mayVote asks that replica, and must end in bounded time
   */
  default CompletableFuture<Void> catchUp(
      HostPort replica, Supplier<CompletableFuture<Boolean>> mayVote) {
    return CompletableFuture.completedFuture(null);
  }

  /**
   * Changes the voters in one step. A new voter first catches up with the log.
   *
   * @param removing the Raft address of a current voter to remove
   * @param adding the Raft address of a replica to add as a voter
   * @return a future that completes when the change is committed. If it fails with {@link
   *     GroupChangeException}, the change did not happen. If it fails with {@link
   *     NotLeaderException}, the change may have happened and can be requested again.
   */
  CompletableFuture<Void> change(Optional<HostPort> removing, Optional<HostPort> adding);

  /**
   * Asks another replica to take over leadership. The future completes when the request has been
   * sent. It fails with the same exceptions as the future of {@link #change}. If the other replica
   * does not take over, this replica remains the leader.
   *
   * @param raft the new leader's address, or empty to choose the most up-to-date replica
   */
  CompletableFuture<Void> transferLeadership(Optional<HostPort> raft);

  /**
   * Bootstraps a new cluster with the given voters. Every voter must have an empty log, and this
   * method must be called on each voter with the same list.
   *
   * @return false if this replica already has a log or is not running
   */
  boolean found(List<HostPort> voters);
}
