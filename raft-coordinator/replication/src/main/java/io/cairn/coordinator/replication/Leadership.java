package io.cairn.coordinator.replication;

import java.util.Optional;

/**
 * A replica's view of who the leader is. The view may already be out of date when it is read.
 *
 * @param readyTerm the term in which this replica is the leader, or empty if it is not the leader
 *     or is not ready yet. A leader is ready once it has applied the first log entry of its term.
 * @param leaderId the configured id of the leader, or empty if the leader is unknown
 * @param currentTerm the latest term that this replica knows, which is 0 before the first election
 */
public record Leadership(Optional<Term> readyTerm, Optional<String> leaderId, long currentTerm) {
  /** Returns the view of a replica that knows no leader. */
  public static Leadership unknown(long currentTerm) {
    return new Leadership(Optional.empty(), Optional.empty(), currentTerm);
  }

  /** Returns whether this replica is the leader and may act. */
  public boolean isReady() {
    return readyTerm.isPresent();
  }
}
