package io.cairn.coordinator.state.rules.changes;

import io.cairn.coordinator.protocol.AbortCause;
import io.cairn.coordinator.protocol.CheckpointState;
import io.cairn.coordinator.state.model.AbortTexts;
import io.cairn.coordinator.state.model.ClusterState;
import io.cairn.coordinator.state.model.JobChange;
import io.cairn.coordinator.state.model.JobState;
import io.cairn.coordinator.state.model.JobStatus;
import io.cairn.coordinator.state.model.PendingRescale;
import io.cairn.coordinator.state.rules.jobs.AttemptEnd;
import io.cairn.coordinator.state.rules.slots.Slots;
import io.cairn.coordinator.state.value.RuleLevel;
import io.cairn.coordinator.state.value.Text;

/** What a pending rescale does when its cut or its attempt ends, or when its slots change. */
final class RescaleSteps {
  private RescaleSteps() {}

  /** Ends the attempt, and gives the job the new parallelism if the slots are still there. */
  static ClusterState switchAtCut(ClusterState state, PendingRescale pending) {
    JobState job = pending.job();
    if (!waitsForCut(pending)) {
      return state;
    }
    String lack =
        state.hasLevel(RuleLevel.KEPT_SLOTS)
            ? RescaleRules.lack(state, job, pending.targetGraph())
            : null;
    if (lack != null) {
      return cancelAndRestart(state, job, lack);
    }
    ClusterState ended = AttemptEnd.replaced(state, job);
    return ended.with(RescaleRules.switched(ended.existing(job.id())));
  }

  /** Cancels the rescale. The attempt ends nevertheless, because its sources may have stopped. */
  static ClusterState cutAborted(
      ClusterState state, PendingRescale pending, CheckpointState cut, AbortCause cause) {
    JobState job = pending.job();
    if (!waitsForCut(pending)) {
      return state;
    }
    return cancelAndRestart(
        state, job, "checkpoint " + cut.id() + " was aborted, " + AbortTexts.of(cause));
  }

  private static boolean waitsForCut(PendingRescale pending) {
    JobState job = pending.job();
    return pending.phase() != JobChange.Phase.SWITCHED && job.status() == JobStatus.RUNNING;
  }

  private static ClusterState cancelAndRestart(ClusterState state, JobState job, String why) {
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
  static ClusterState attemptEnded(ClusterState state, PendingRescale pending) {
    JobState job = pending.job();
    boolean takesOver = job.policy().hasStandbys() && job.budget().failuresInRow() == 1;
    boolean later = RescaleRules.needsForeign(job) || takesOver;
    if (pending.phase() == JobChange.Phase.SWITCHED
        || (later && !RescaleRules.isShortOfSlots(state, job))) {
      return state;
    }
    String lack = RescaleRules.lack(state, job, pending.targetGraph());
    return state.with(
        lack == null
            ? RescaleRules.switched(job)
            : job.withReasonAt(
                    Text.reason(job.reason() + "; not rescaled: " + lack), state.wallMillis())
                .withScale(job.scale().withWish(null)));
  }

  static ClusterState slotsChanged(ClusterState state, PendingRescale pending) {
    JobState job = pending.job();
    if (RescaleRules.isShortOfSlots(state, job)) {
      return pending.phase() == JobChange.Phase.SWITCHED
          ? takenBackIfLarger(state, pending)
          : attemptEnded(state, pending);
    }
    String lack = Slots.lack(state, job, pending.targetGraph());
    return lack != null
            && pending.phase() == JobChange.Phase.REQUESTED
            && job.status().hasLiveAttempt()
        ? state.with(notRescaled(state, job.withScale(job.scale().withWish(null)), lack))
        : state;
  }

  private static ClusterState takenBackIfLarger(ClusterState state, PendingRescale pending) {
    JobState job = pending.job();
    String lack = Slots.lack(state, job, pending.targetGraph());
    return lack != null && Slots.isSmaller(state, job, pending.fallbackGraph())
        ? state.with(notRescaled(state, RescaleRules.takenBack(job), lack))
        : state;
  }

  private static JobState notRescaled(ClusterState state, JobState job, String why) {
    return job.withReasonAt(Text.reason("not rescaled: " + why), state.wallMillis());
  }
}
