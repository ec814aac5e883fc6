package io.cairn.coordinator.replication.node;

import java.nio.ByteBuffer;

/**
 * The append operation of the Raft log, which the {@link Proposer} uses. Implementations are
 * thread-safe and do not block.
 */
@FunctionalInterface
interface EntryLog {
  /**
   * Appends the data if this replica is the leader in the entry's term. The result is reported
   * through {@link Entry#applied} or {@link Entry#run}.
   */
  void append(ByteBuffer data, Entry entry);
}
