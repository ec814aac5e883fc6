package io.cairn.coordinator.checkpoint.rules;

import io.cairn.api.SinceLevel;
import io.cairn.coordinator.checkpoint.graph.JobGraph;
import io.cairn.coordinator.checkpoint.state.AbortTexts;
import io.cairn.coordinator.checkpoint.state.ClusterState;
import io.cairn.coordinator.checkpoint.state.JobScale;
import io.cairn.coordinator.checkpoint.state.JobState;
import io.cairn.coordinator.checkpoint.state.JobStatus;
import io.cairn.coordinator.checkpoint.value.RuleLevel;
import io.cairn.coordinator.checkpoint.value.Text;
import io.cairn.coordinator.protocol.AbortCause;
import io.cairn.coordinator.protocol.CheckpointKind;
import io.cairn.coordinator.protocol.CheckpointState;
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
    return job.unfinished().stream().anyMatch(open -> open.kind() == CheckpointKind.RESCALE)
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
      return isPreparing() || StopRules.isStopping(job)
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

  private boolean waitsForCut() {
    return phase() != Phase.SWITCHED && job.status() == JobStatus.RUNNING;
  }

  /** Ends the attempt, and gives the job the new parallelism if the slots are still there. */
  @Override
  public ClusterState completed(ClusterState state, CheckpointState cut) {
    if (!waitsForCut()) {
      return state;
    }
    String lack =
        state.hasLevel(RuleLevel.KEPT_SLOTS) ? RescaleRules.lack(state, job, targetGraph()) : null;
    if (lack != null) {
      return cancelAndRestart(state, lack);
    }
    ClusterState ended = AttemptEnd.replaced(state, job);
    return ended.with(RescaleRules.switched(ended.existing(job.id())));
  }

  /** Cancels the rescale. The attempt ends nevertheless, because its sources may have stopped. */
  @Override
  public ClusterState aborted(ClusterState state, CheckpointState cut, AbortCause cause) {
    if (!waitsForCut()) {
      return state;
    }
    return cancelAndRestart(
        state, "checkpoint " + cut.id() + " was aborted, " + AbortTexts.of(cause));
  }

  private ClusterState cancelAndRestart(ClusterState state, String why) {
    JobState kept = job.withScale(job.scale().withWish(null));
    return AttemptEnd.withReason(
        state.with(kept), kept, "not rescaled: " + why, AttemptEnd.REPLACED);
  }

  /**
   * Applies the rescale without a cut, because no task runs. If there are too few slots, the
   * rescale is cancelled.
   *
   * <p>After its first failure, a job with standbys restarts as it was instead, because its
   * standbys have the state of the present tasks. The rescale is then prepared again.
   */
  @Override
  public ClusterState attemptFailed(ClusterState state) {
    boolean takesOver = job.policy().hasStandbys() && job.budget().failuresInRow() == 1;
    boolean later = RescaleRules.needsForeign(job) || takesOver;
    if (phase() == Phase.SWITCHED || (later && !RescaleRules.isShortOfSlots(state, job))) {
      return state;
    }
    String lack = RescaleRules.lack(state, job, targetGraph());
    return state.with(
        lack == null
            ? RescaleRules.switched(job)
            : job.withReasonAt(
                    Text.reason(job.reason() + "; not rescaled: " + lack), state.wallMillis())
                .withScale(job.scale().withWish(null)));
  }

  @Override
  public ClusterState slotsChanged(ClusterState state) {
    if (RescaleRules.isShortOfSlots(state, job)) {
      return phase() == Phase.SWITCHED ? takenBackIfLarger(state) : attemptFailed(state);
    }
    String lack = Slots.lack(state, job, targetGraph());
    return lack != null && phase() == Phase.REQUESTED && job.status().hasLiveAttempt()
        ? state.with(notRescaled(state, job.withScale(job.scale().withWish(null)), lack))
        : state;
  }

  private ClusterState takenBackIfLarger(ClusterState state) {
    String lack = Slots.lack(state, job, targetGraph());
    return lack != null && Slots.isSmaller(state, job, fallbackGraph())
        ? state.with(notRescaled(state, RescaleRules.takenBack(job), lack))
        : state;
  }

  private static JobState notRescaled(ClusterState state, JobState job, String why) {
    return job.withReasonAt(Text.reason("not rescaled: " + why), state.wallMillis());
  }
}
