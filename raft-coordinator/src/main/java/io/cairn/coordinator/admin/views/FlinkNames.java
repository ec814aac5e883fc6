package io.cairn.coordinator.admin.views;

import io.cairn.admin.answer.CheckpointInfo;
import io.cairn.coordinator.protocol.CheckpointState;

/** Describes a checkpoint under the names of Flink's REST API. */
final class FlinkNames {
  private FlinkNames() {}

  /**
   * Returns the fields of a checkpoint.
   *
   * @param durationMillis the time until its end, or until now
   * @param uploadedBytes the uploaded bytes, including those of running uploads
   * @param reason why it was aborted; empty if it was not
   */
  static CheckpointInfo.FlinkNames of(
      CheckpointState checkpoint, long durationMillis, long uploadedBytes, String reason) {
    boolean failed = checkpoint.abort() != null;
    return new CheckpointInfo.FlinkNames(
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
