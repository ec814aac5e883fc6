package io.cairn.coordinator.state.model;

import io.cairn.api.SinceLevel;
import io.cairn.coordinator.protocol.CheckpointKind;
import io.cairn.coordinator.protocol.CheckpointState;
import io.cairn.coordinator.state.graph.JobGraph;
import org.jspecify.annotations.Nullable;

/**
 * A rescale that a job waits for, or whose new parallelism has not run yet. The previous
 * parallelism is remembered until every task of the new attempt runs. No checkpoint with the new
 * parallelism can complete before then, so a rescale that fails can be undone.
 *
 * @param formatLevel the cluster's format level
 */
public record PendingRescale(@Override JobState job, int formatLevel) implements JobChange {

  private static final int LEVEL_OF_RELEASE_0_3 = 6;

  @Override
  public CheckpointKind checkpointKind() {
    return CheckpointKind.RESCALE;
  }

  @Override
  public Phase phase() {
    if (job.scale().wish() == null) {
      return Phase.SWITCHED;
    }
    CheckpointState cut = job.completedCut();
    return (cut != null && cut.kind() == CheckpointKind.RESCALE)
            || job.unfinished().stream().anyMatch(open -> open.kind() == CheckpointKind.RESCALE)
        ? Phase.CUTTING
        : Phase.REQUESTED;
  }

  @Override
  public JobGraph targetGraph() {
    JobScale.Wish wish = job.scale().wish();
    JobGraph now = job.spec().graph();
    return wish == null ? now : now.withParallelism(wish.parallelism());
  }

  @Override
  public JobGraph fallbackGraph() {
    JobGraph now = job.spec().graph();
    return job.scale().unproven()
        ? now.withParallelism(job.scale().before(now.parallelism()))
        : now;
  }

  /** Returns whether the job still runs normally, so that a user may replace the rescale. */
  private boolean isPreparing() {
    return formatLevel >= SinceLevel.PREPARED_RESCALES
        && job.status() == JobStatus.RUNNING
        && phase() == Phase.REQUESTED;
  }

  @Override
  public @Nullable String excludes(CheckpointKind wanted) {
    if (wanted == CheckpointKind.RESCALE) {
      // A job that is stopping gives that as its reason.
      return isPreparing() || job.isStopping()
          ? null
          : "is being rescaled already; wait until it is RUNNING";
    }
    if (wanted == CheckpointKind.FINAL_SAVEPOINT && phase() == Phase.SWITCHED) {
      return null;
    }
    // The text is hashed at this level, and the releases that have only this level word it so.
    return wanted == CheckpointKind.FINAL_SAVEPOINT && formatLevel <= LEVEL_OF_RELEASE_0_3
        ? "is being rescaled; wait until it is RUNNING"
        : "is being rescaled; wait until that is done";
  }

  @Override
  public @Nullable String forbids(CheckpointKind kind) {
    boolean admitted =
        phase() == Phase.SWITCHED
            || kind == CheckpointKind.RESCALE
            || kind.endsJob()
            || (isPreparing() && kind != CheckpointKind.RELOCATION);
    return admitted ? null : "the job is being rescaled";
  }
}
