package io.cairn.coordinator.admin.views;

import io.cairn.admin.answer.Listing;
import io.cairn.admin.answer.SavepointInfo;
import io.cairn.coordinator.protocol.CheckpointKind;
import io.cairn.coordinator.protocol.CheckpointState;
import io.cairn.coordinator.protocol.CheckpointStatus;
import io.cairn.coordinator.state.model.ClusterState;
import io.cairn.coordinator.state.model.JobState;
import io.cairn.coordinator.state.rules.NewerSavepoints;
import io.cairn.coordinator.state.rules.restores.NameHistory;
import io.cairn.coordinator.store.StorePaths;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/** Lists savepoints for the HTTP API, newest first. They stay after their job has ended. */
final class SavepointJson {
  private SavepointJson() {}

  /** Lists the savepoints of these jobs, of which the newest must come first. */
  static Listing.Savepoints of(ClusterState state, List<JobState> jobs) {
    List<NameHistory> histories =
        NameHistory.around(state, jobs.stream().map(JobState::id).collect(Collectors.toSet()));
    List<SavepointInfo> views = new ArrayList<>();
    for (JobState job : jobs) {
      for (CheckpointState checkpoint : job.checkpoints().all().descendingValues()) {
        var info = checkpoint.savepoint();
        boolean kept =
            checkpoint.status().isUnfinished() || checkpoint.status() == CheckpointStatus.COMPLETED;
        if (info != null && kept) {
          List<String> neededBy =
              histories.stream()
                  .filter(history -> history.dependsOn(job.id(), checkpoint.id()))
                  .map(NameHistory::name)
                  .toList();
          views.add(view(job, checkpoint, info.name(), info.who(), neededBy));
        }
      }
    }
    return new Listing.Savepoints(views);
  }

  private static SavepointInfo view(
      JobState job, CheckpointState checkpoint, String name, String who, List<String> neededBy) {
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
        who,
        job.id().value(),
        neededBy,
        !job.status().isEnded()
            && checkpoint.kind() == CheckpointKind.SAVEPOINT
            && (NewerSavepoints.isAhead(job, checkpoint)
                || checkpoint.id().equals(job.newestCompleted())));
  }
}
