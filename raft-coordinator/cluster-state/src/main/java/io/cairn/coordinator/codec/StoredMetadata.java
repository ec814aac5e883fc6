package io.cairn.coordinator.codec;

import io.cairn.coordinator.protocol.CheckpointKind;
import io.cairn.coordinator.protocol.snapshot.SnapshotHandle;
import io.cairn.coordinator.protocol.value.Attempt;
import io.cairn.coordinator.protocol.value.CheckpointId;
import io.cairn.coordinator.state.model.JobSpec;
import io.cairn.coordinator.state.value.Field;
import io.cairn.coordinator.state.value.JobId;
import io.cairn.coordinator.state.value.RuleLevel;
import java.util.List;

/**
 * The content of a checkpoint's metadata file.
 *
 * @param version the version of the file format
 * @param clusterId the id of the cluster that took the checkpoint
 * @param job the job's id in that cluster
 * @param spec the specification of the job's version that took the checkpoint. From format level 13
 *     on, its policy is the one that was in force at the checkpoint's request
 * @param checkpoint the checkpoint's id
 * @param attempt the number of the job's deployment that took the checkpoint
 * @param kind why the checkpoint was requested
 * @param requestedWallMillis the time of the request, for display
 * @param handles one handle per task, in task order. A handle says where the task's snapshot is
 *     stored
 * @param floors the newest ids that the cluster had allocated. Another cluster that restores the
 *     checkpoint must allocate its ids above these values
 * @param savepoint the savepoint's name; empty for other checkpoints. In a savepoint, the paths in
 *     the handles are relative to the directory of the metadata file. In other checkpoints, they
 *     are relative to the job's root directory
 * @param servesRestarts whether this is a SAVEPOINT from which the job restarts as long as it has
 *     no newer checkpoint
 */
public record StoredMetadata(
    @Field(1) int version,
    @Field(2) String clusterId,
    @Field(3) JobId job,
    @Field(4) JobSpec spec,
    @Field(5) CheckpointId checkpoint,
    @Field(6) Attempt attempt,
    @Field(7) CheckpointKind kind,
    @Field(8) long requestedWallMillis,
    @Field(9) List<SnapshotHandle> handles,
    @Field(10) Floors floors,
    @Field(11) String savepoint,
    @Field(value = 12, level = RuleLevel.NEWER_SAVEPOINTS) boolean servesRestarts) {
  /** The newest ids that the cluster had allocated when the checkpoint was requested. */
  public record Floors(
      @Field(1) long job,
      @Field(2) CheckpointId checkpoint,
      @Field(3) Attempt attempt,
      @Field(4) long incarnation) {}

  /** Returns whether the job's sinks may have committed their output up to here. */
  public boolean mayBeCommitted() {
    return kind.isProgress() || servesRestarts;
  }

  /** Returns a copy with the handles of all tasks. */
  public StoredMetadata withHandles(List<SnapshotHandle> all) {
    return new StoredMetadata(
        version,
        clusterId,
        job,
        spec,
        checkpoint,
        attempt,
        kind,
        requestedWallMillis,
        all,
        floors,
        savepoint,
        servesRestarts);
  }

  /** Checks that there is a handle per task. */
  public StoredMetadata {
    handles = List.copyOf(handles);
    if (handles.size() != spec.graph().taskCount()) {
      throw new IllegalArgumentException(
          "the metadata has "
              + handles.size()
              + " handles for "
              + spec.graph().taskCount()
              + " tasks");
    }
  }
}
