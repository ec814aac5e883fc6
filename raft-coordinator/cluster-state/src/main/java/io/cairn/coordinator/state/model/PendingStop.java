package io.cairn.coordinator.state.model;

import io.cairn.coordinator.protocol.CheckpointKind;
import org.jspecify.annotations.Nullable;

/** A request to stop a job with a savepoint. It stays in force if the job restarts. */
public record PendingStop(@Override JobState job, JobSavepoints.Stop stop) implements JobChange {

  @Override
  public CheckpointKind checkpointKind() {
    return CheckpointKind.FINAL_SAVEPOINT;
  }

  @Override
  public Phase phase() {
    return job.status() == JobStatus.STOPPING ? Phase.CUTTING : Phase.REQUESTED;
  }

  @Override
  public String excludes(CheckpointKind wanted) {
    return wanted == CheckpointKind.FINAL_SAVEPOINT
        ? "is stopping with a savepoint already"
        : "is stopping";
  }

  @Override
  public @Nullable String forbids(CheckpointKind kind) {
    return kind == CheckpointKind.FINAL ? "the job stops with a savepoint" : null;
  }
}
