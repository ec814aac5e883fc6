package io.cairn.coordinator.replication;

import io.cairn.process.HostPort;
import java.util.List;

/**
 * The Raft status of one replica at one moment.
 *
 * @param term the latest term that the replica knows
 * @param lastLogIndex the index of its last log entry, committed or not, or 0 if the log is empty
 * @param appliedIndex the index up to which it has applied the log
 * @param stateHash the hash of the state at the applied index
 * @param hashWithoutTexts the hash of the same state without its texts for people
 * @param voters the Raft addresses in the committed configuration, or empty if none is known
 */
public record ReplicaStatus(
    long term,
    long lastLogIndex,
    long appliedIndex,
    long stateHash,
    long hashWithoutTexts,
    List<HostPort> voters) {
  /** Copies the list. */
  public ReplicaStatus {
    voters = List.copyOf(voters);
  }

  /** Returns whether the replica has no data, because it is new or has lost its disk. */
  public boolean isEmpty() {
    return lastLogIndex == 0 && appliedIndex == 0;
  }
}
