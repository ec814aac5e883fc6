package io.cairn.coordinator.admin.views;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import io.cairn.coordinator.checkpoint.state.CheckpointState;
import org.jspecify.annotations.Nullable;

/**
 * The fields of a checkpoint under the names of Flink's REST API, so that tools written for Flink
 * can read them.
 *
 * @param status IN_PROGRESS, COMPLETED or FAILED
 * @param failureTimestamp the time of the failure, in milliseconds since 1970; absent if it did not
 *     fail
 */
record FlinkNames(
    String status,
    @JsonProperty("checkpoint_type") String checkpointType,
    @JsonProperty("is_savepoint") boolean isSavepoint,
    @JsonProperty("trigger_timestamp") long triggerTimestamp,
    @JsonProperty("end_to_end_duration") long endToEndDuration,
    @JsonProperty("checkpointed_size") long checkpointedSize,
    @JsonProperty("state_size") long stateSize,
    @JsonProperty("num_subtasks") int numSubtasks,
    @JsonProperty("num_acknowledged_subtasks") int numAcknowledgedSubtasks,
    @JsonProperty("failure_timestamp") @JsonInclude(JsonInclude.Include.NON_NULL)
        @Nullable Long failureTimestamp,
    @JsonProperty("failure_message") @JsonInclude(JsonInclude.Include.NON_NULL)
        @Nullable String failureMessage) {

  /**
   * Returns the fields of a checkpoint.
   *
   * @param durationMillis the time until its end, or until now
   * @param uploadedBytes the uploaded bytes, including those of running uploads
   * @param reason why it was aborted; empty if it was not
   */
  static FlinkNames of(
      CheckpointState checkpoint, long durationMillis, long uploadedBytes, String reason) {
    boolean failed = checkpoint.abort() != null;
    return new FlinkNames(
        checkpoint.status().isUnfinished() ? "IN_PROGRESS" : failed ? "FAILED" : "COMPLETED",
        checkpoint.kind().isSavepoint() ? "SAVEPOINT" : "CHECKPOINT",
        checkpoint.kind().isSavepoint(),
        checkpoint.requestedWallMillis(),
        durationMillis,
        uploadedBytes,
        checkpoint.tally().stateBytes(),
        checkpoint.taskCount(),
        checkpoint.acks(),
        failed ? checkpoint.requestedWallMillis() + durationMillis : null,
        failed ? reason : null);
  }
}
