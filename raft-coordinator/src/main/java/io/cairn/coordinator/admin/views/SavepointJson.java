package io.cairn.coordinator.admin.views;

import io.cairn.admin.answer.Listing;
import io.cairn.admin.answer.SavepointInfo;
import io.cairn.coordinator.checkpoint.state.CheckpointState;
import io.cairn.coordinator.checkpoint.state.CheckpointStatus;
import io.cairn.coordinator.checkpoint.state.JobState;
import io.cairn.coordinator.leader.StorePaths;
import java.util.ArrayList;
import java.util.List;

/** Lists a job's savepoints for the HTTP API, newest first. They stay after the job has ended. */
final class SavepointJson {
  private SavepointJson() {}

  static Listing.Savepoints of(JobState job) {
    List<SavepointInfo> views = new ArrayList<>();
    for (CheckpointState checkpoint : job.checkpoints().descendingValues()) {
      var info = checkpoint.savepoint();
      boolean kept =
          checkpoint.status().isUnfinished() || checkpoint.status() == CheckpointStatus.COMPLETED;
      if (info != null && kept) {
        views.add(view(job, checkpoint, info.name(), info.who()));
      }
    }
    return new Listing.Savepoints(views);
  }

  private static SavepointInfo view(
      JobState job, CheckpointState checkpoint, String name, String who) {
    return new SavepointInfo(
        name,
        checkpoint.id().value(),
        checkpoint.kind().name(),
        checkpoint.status().name(),
        checkpoint.requestedWallMillis(),
        checkpoint.durationMillis(),
        checkpoint.acks(),
        checkpoint.taskCount(),
        checkpoint.tally().stateBytes(),
        StorePaths.checkpoint(job.id(), checkpoint),
        who);
  }
}
