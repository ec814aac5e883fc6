package io.cairn.agent.runtime;

import io.cairn.storage.snapshot.LocalSnapshot;
import io.cairn.storage.state.value.SnapshotRecycler;
import io.cairn.storage.state.value.StateMetrics;
import org.jspecify.annotations.Nullable;

/**
 * One task's snapshot for a checkpoint, together with measurements of how it was taken. The
 * snapshot is complete on this machine.
 *
 * @param alignMillis the time from the first barrier to the last one
 * @param alignBytes the size of the records that were read during that time from the channels whose
 *     barrier had not arrived yet
 * @param inFlightBytes the size of the in-flight records that an unaligned checkpoint has added to
 *     the snapshot
 * @param localMillis the time from the last barrier until the snapshot was complete
 * @param heldMillis the part of that time before the task passed the barrier on
 * @param cost the cost of the snapshot so far, without its upload
 * @param metrics the metrics of the task's keyed state at the barrier
 * @param recycler null unless the snapshot continues a changelog
 * @param idle whether nothing has happened at the task that needs a further checkpoint
 */
public record TaskSnapshot(
    long checkpointId,
    LocalSnapshot local,
    long alignMillis,
    long alignBytes,
    long inFlightBytes,
    long localMillis,
    long heldMillis,
    SnapshotCost cost,
    StateMetrics metrics,
    @Nullable SnapshotRecycler recycler,
    boolean idle) {
  /**
   * Creates a snapshot that has no in-flight records, no measured cost and no metrics of keyed
   * state.
   */
  public TaskSnapshot(
      long checkpointId, LocalSnapshot local, long alignMillis, long alignBytes, long localMillis) {
    this(
        checkpointId,
        local,
        alignMillis,
        alignBytes,
        0,
        localMillis,
        0,
        SnapshotCost.NONE,
        StateMetrics.NONE,
        null,
        false);
  }
}
