package io.cairn.coordinator.protocol;

import io.cairn.coordinator.protocol.snapshot.SnapshotStats;

/**
 * Counts and sums over a checkpoint's tasks.
 *
 * @param reported the number of tasks that have reported anything
 * @param local the number of tasks for which the Raft log has recorded that their snapshot is on
 *     their agent's disk
 * @param acks the number of tasks that have acknowledged
 * @param stateBytes the total state size in the acks
 * @param stats the combined metrics of the acks; only {@code uploadedBytes} and the counts are part
 *     of the replicated state's hash
 */
public record CheckpointTally(
    int reported, int local, int acks, long stateBytes, SnapshotStats stats) {
  /** The tally before any task has reported. */
  public static final CheckpointTally ZERO = new CheckpointTally(0, 0, 0, 0, SnapshotStats.NONE);

  CheckpointTally plusReport(boolean first, boolean isLocal) {
    return new CheckpointTally(
        reported + (first ? 1 : 0), local + (isLocal ? 1 : 0), acks, stateBytes, stats);
  }

  /**
   * Returns the tally with several acks added.
   *
   * @param newly how many of their tasks had not reported anything before
   * @param count the number of acks
   * @param state their total state size
   * @param measured their combined metrics
   */
  CheckpointTally plusAcks(int newly, int count, long state, SnapshotStats measured) {
    return new CheckpointTally(
        reported + newly, local, acks + count, stateBytes + state, stats.and(measured));
  }
}
