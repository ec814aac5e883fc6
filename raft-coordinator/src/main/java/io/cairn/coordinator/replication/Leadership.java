package io.cairn.coordinator.replication;

import java.util.Optional;

/**
 * A replica's view of who the leader is. It may already be out of date when it is read.
 *
 * @param readyTerm the term in which this replica leads and has applied its first entry, or empty
 *     if it is not the leader or not ready yet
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
