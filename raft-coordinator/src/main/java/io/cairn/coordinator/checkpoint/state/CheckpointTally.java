package io.cairn.coordinator.checkpoint.state;

import io.cairn.coordinator.checkpoint.snapshot.SnapshotStats;
import io.cairn.coordinator.checkpoint.value.Field;
import io.cairn.coordinator.checkpoint.value.Hash64;

/**
 * Counts and sums over a checkpoint's tasks.
 *
 * @param reported the number of tasks that have reported anything
 * @param local the number of tasks for which the Raft log has recorded that their snapshot is on
 *     their agent's disk
 * @param acks the number of tasks that have acknowledged
 * @param stateBytes the total state size in the acks
 * @param stats the combined metrics of the acks; only {@code uploadedBytes} is part of the
 *     replicated state's hash
 */
public record CheckpointTally(
    @Field(14) int reported,
    @Field(15) int local,
    @Field(16) int acks,
    @Field(18) long stateBytes,
    @Field({40, 41, 42, 17, 43}) SnapshotStats stats) {
  /** The tally before any task has reported. */
  public static final CheckpointTally ZERO = new CheckpointTally(0, 0, 0, 0, SnapshotStats.NONE);

  public CheckpointTally plusReported() {
    return new CheckpointTally(reported + 1, local, acks, stateBytes, stats);
  }

  public CheckpointTally plusLocal() {
    return new CheckpointTally(reported, local + 1, acks, stateBytes, stats);
  }

  /**
   * Returns the tally with several acks added.
   *
   * @param newly how many of their tasks had not reported anything before
   * @param count the number of acks
   * @param state their total state size
   * @param measured their combined metrics
   */
  public CheckpointTally plusAcks(int newly, int count, long state, SnapshotStats measured) {
    return new CheckpointTally(
        reported + newly, local, acks + count, stateBytes + state, stats.and(measured));
  }

  void addTo(Hash64 hash) {
    hash.add(reported).add(local).add(acks).add(stats.uploadedBytes()).add(stateBytes);
  }
}
