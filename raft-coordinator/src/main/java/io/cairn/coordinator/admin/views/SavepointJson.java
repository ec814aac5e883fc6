package io.cairn.coordinator.admin.views;

import io.cairn.coordinator.checkpoint.state.CheckpointState;
import io.cairn.coordinator.checkpoint.state.CheckpointStatus;
import io.cairn.coordinator.checkpoint.state.JobState;
import io.cairn.coordinator.checkpoint.state.SavepointInfo;
import io.cairn.coordinator.leader.StorePaths;
import java.util.ArrayList;
import java.util.List;

/**
 * A savepoint that is in progress or completed, as the HTTP API shows it.
 *
 * @param checkpointId its id as a checkpoint
 * @param kind SAVEPOINT, or FINAL_SAVEPOINT if the job stopped with it
 * @param requestedAt the time of the request, in milliseconds since 1970 by the leader's clock
 * @param path its directory below the blob store's root
 * @param who the user who asked for it
 */
record SavepointJson(
    String name,
    long checkpointId,
    String kind,
    String state,
    long requestedAt,
    long durationMillis,
    int acks,
    int tasks,
    long stateBytes,
    String path,
    String who) {

  /**
   * The answer of {@code GET /jobs/{job}/savepoints}, newest first. A job keeps its savepoints
   * after it has ended.
   */
  record SavepointListJson(List<SavepointJson> savepoints) {
    static SavepointListJson of(JobState job) {
      List<SavepointJson> views = new ArrayList<>();
      for (CheckpointState checkpoint : job.checkpoints().descendingValues()) {
        SavepointInfo info = checkpoint.savepoint();
        boolean kept =
            checkpoint.status().isUnfinished() || checkpoint.status() == CheckpointStatus.COMPLETED;
        if (info != null && kept) {
          views.add(SavepointJson.of(job, checkpoint, info));
        }
      }
      return new SavepointListJson(views);
    }
  }

  private static SavepointJson of(JobState job, CheckpointState checkpoint, SavepointInfo info) {
    return new SavepointJson(
        info.name(),
        checkpoint.id().value(),
        checkpoint.kind().name(),
        checkpoint.status().name(),
        checkpoint.requestedWallMillis(),
        checkpoint.durationMillis(),
        checkpoint.acks(),
        checkpoint.taskCount(),
        checkpoint.tally().stateBytes(),
        StorePaths.checkpoint(job.id(), checkpoint),
        info.who());
  }
}
