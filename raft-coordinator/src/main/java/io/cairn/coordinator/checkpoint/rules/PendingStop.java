package io.cairn.coordinator.checkpoint.rules;

import io.cairn.api.SinceLevel;
import io.cairn.coordinator.checkpoint.state.AbortTexts;
import io.cairn.coordinator.checkpoint.state.ClusterState;
import io.cairn.coordinator.checkpoint.state.JobSavepoints;
import io.cairn.coordinator.checkpoint.state.JobState;
import io.cairn.coordinator.checkpoint.state.JobStatus;
import io.cairn.coordinator.protocol.AbortCause;
import io.cairn.coordinator.protocol.CheckpointKind;
import io.cairn.coordinator.protocol.CheckpointState;
import org.jspecify.annotations.Nullable;

/** A request to stop a job with a savepoint. It stays in force if the job restarts. */
public record PendingStop(@Override JobState job, JobSavepoints.Stop stop) implements JobChange {
  private static final long MIN_PAUSE_MILLIS = 10_000;
  private static final long MAX_PAUSE_MILLIS = 600_000;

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

  /**
   * Lets the job resume processing, and try the savepoint again after a pause. The pause is twice
   * as long as the aborted savepoint took, within fixed limits.
   */
  @Override
  public ClusterState aborted(ClusterState state, CheckpointState cut, AbortCause cause) {
    if (state.members().format() < SinceLevel.REPEATED_STOPS) {
      return state;
    }
    long took = state.elapsedMillis() - cut.requestedElapsedMillis();
    long pause = Math.max(MIN_PAUSE_MILLIS, Math.min(MAX_PAUSE_MILLIS, 2 * took));
    JobState later =
        job.withSavepoints(
            job.savepoints().withStop(stop.notBefore(state.elapsedMillis() + pause)));
    String reason = "not stopped yet: the savepoint was aborted, " + AbortTexts.of(cause);
    return StopRules.goOn(state.with(later), later, reason);
  }
}
