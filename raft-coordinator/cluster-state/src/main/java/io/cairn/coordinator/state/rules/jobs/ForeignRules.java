package io.cairn.coordinator.state.rules.jobs;

import io.cairn.coordinator.state.event.JobEvent;
import io.cairn.coordinator.state.model.ClusterState;
import io.cairn.coordinator.state.model.ForeignCheckpoint;
import io.cairn.coordinator.state.model.JobSavepoints;
import io.cairn.coordinator.state.model.JobState;
import io.cairn.coordinator.state.rules.ProtocolSteps;
import io.cairn.coordinator.state.rules.Verdict;
import io.cairn.coordinator.state.rules.restores.Continuation;
import io.cairn.coordinator.state.rules.restores.Forgetting;
import io.cairn.coordinator.state.rules.restores.NameHistory;
import io.cairn.coordinator.state.value.JobId;
import io.cairn.coordinator.state.value.RuleLevel;

/** The rules for continuing a job from a checkpoint of another cluster. */
public final class ForeignRules {
  private ForeignRules() {}

  /**
   * Creates the job. The checkpoint records the highest ids that the other cluster had allocated.
   * The new job's id is higher than those, and so are the ids of its checkpoints and the numbers of
   * its deployments. So nothing that the other cluster left behind can be mistaken for this job's
   * data.
   */
  public static Verdict restore(ClusterState state, JobEvent.RestoreJob event) {
    ForeignCheckpoint from = event.from();
    if (from.handles().size() != event.spec().graph().taskCount()) {
      return Verdict.invalid(
          state,
          "the checkpoint has "
              + from.handles().size()
              + " handles for "
              + event.spec().graph().taskCount()
              + " tasks");
    }
    Verdict refusal = SubmitRules.refusal(state, event.spec());
    if (refusal != null) {
      return refusal;
    }
    return create(state, event);
  }

  private static Verdict create(ClusterState state, JobEvent.RestoreJob event) {
    ForeignCheckpoint from = event.from();
    for (JobState job : state.jobs().values()) {
      ForeignCheckpoint other = job.savepoints().foreign();
      if (other != null && isSameJob(other, from) && !job.status().isEnded()) {
        return Verdict.conflict(
            state,
            job.id()
                + " was restored from checkpoint "
                + other.checkpoint()
                + " of the same job and has not ended; two of them would do everything twice");
      }
    }
    String mismatch = Continuation.mismatch(NameHistory.of(state, event.spec().name()), from);
    if (mismatch != null && !event.mismatchAccepted() && state.hasLevel(RuleLevel.NAME_HISTORY)) {
      return Verdict.conflict(state, mismatch + "; to accept that, add --older");
    }
    ClusterState room = Forgetting.makeRoom(state, event.spec().name(), null);
    if (room == null) {
      return SubmitRules.full(state);
    }
    ClusterState raised = room.withFloors(from.floors());
    JobId id = new JobId(raised.lastJob() + 1);
    JobState submitted = ListOwners.inheriting(state, JobState.submitted(id, event.spec()));
    long skipped = state.hasLevel(RuleLevel.SKIPPED_JOBS) ? raised.lastJob() - room.lastJob() : 0;
    JobState begun =
        ProtocolSteps.skipIds(submitted, from.checkpoint())
            .withSavepoints(JobSavepoints.NONE.withForeign(from).withSkippedJobs(skipped))
            .withCounters(submitted.counters().withLastAttempt(from.attempt()));

    return Verdict.accepted(raised.withLastJob(id.value()).with(begun), id.value());
  }

  private static boolean isSameJob(ForeignCheckpoint one, ForeignCheckpoint other) {
    return one.clusterId().equals(other.clusterId()) && one.job().equals(other.job());
  }
}
