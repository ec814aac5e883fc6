package io.cairn.coordinator.checkpoint.event;

import io.cairn.coordinator.checkpoint.value.CheckpointId;
import io.cairn.coordinator.checkpoint.value.Field;
import io.cairn.coordinator.checkpoint.value.JobId;
import io.cairn.coordinator.checkpoint.value.Text;

/**
 * A user deletes retained checkpoints of a job that has ended. The job's savepoints stay.
 *
 * @param checkpoint the checkpoint to delete, or {@link CheckpointId#NONE} for all of them
 * @param force whether the user accepts that a name loses the state from which it would continue
 */
@Field(value = 43, level = 13, feature = "deleting a checkpoint")
public record CheckpointsDeleted(
    @Field(1) String requestId,
    @Field(2) JobId job,
    @Field(3) CheckpointId checkpoint,
    @Field(4) boolean force)
    implements Event, Asked {
  /** Checks the bounds. */
  public CheckpointsDeleted {
    Text.name("request id", requestId);
  }
}
