package io.cairn.agent.runtime;

import io.cairn.storage.snapshot.LocalSnapshot;
import io.cairn.storage.state.StateMetrics;

/**
 * A task's part of a checkpoint, durable on this machine.
 *
 * @param alignMillis from the first barrier to the last one
 * @param alignBytes bytes of the records that were read from other channels meanwhile
 * @param overtakenBytes bytes of the records that barriers have overtaken: part of the snapshot
 * @param localMillis from the last barrier until it was durable
 * @param cost until then
 * @param figures of its keyed state, at the barrier
 */
public record TaskSnapshot(
    long checkpointId,
    LocalSnapshot local,
    long alignMillis,
    long alignBytes,
    long overtakenBytes,
    long localMillis,
    SnapshotCost cost,
    StateMetrics figures) {
  /** Without keyed state. */
  public TaskSnapshot(
      long checkpointId, LocalSnapshot local, long alignMillis, long alignBytes, long localMillis) {
    this(
        checkpointId,
        local,
        alignMillis,
        alignBytes,
        0,
        localMillis,
        SnapshotCost.NONE,
        StateMetrics.NONE);
  }
}
