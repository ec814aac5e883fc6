package io.cairn.coordinator.state.rules.changes;

import io.cairn.coordinator.protocol.AbortCause;
import io.cairn.coordinator.protocol.CheckpointState;
import io.cairn.coordinator.state.failure.RestartBudget;
import io.cairn.coordinator.state.model.ClusterState;
import io.cairn.coordinator.state.model.JobChange;
import io.cairn.coordinator.state.model.JobState;
import io.cairn.coordinator.state.model.JobStatus;
import io.cairn.coordinator.state.model.PendingDrain;
import io.cairn.coordinator.state.model.PendingRescale;
import io.cairn.coordinator.state.model.PendingStop;
import io.cairn.coordinator.state.model.PendingUpgrade;
import io.cairn.coordinator.state.rules.jobs.JobRules;
import io.cairn.coordinator.state.value.JobId;

/**
 * Tells a job's {@linkplain JobChange pending changes} what has happened to their cut, to the job's
 * attempt or to its slots. An upgrade reacts only to the slots, because {@link UpgradeSteps} takes
 * its next step after every event of the job.
 */
public final class ChangeRules {
  private ChangeRules() {}

  /** Applies the consequences of a completed checkpoint, if it is the cut of a change. */
  public static ClusterState completed(ClusterState state, JobId id, CheckpointState cut) {
    JobChange change = JobChange.cutBy(state, state.existing(id), cut.kind());
    if (change instanceof PendingRescale rescale) {
      return RescaleSteps.cutCompleted(state, rescale);
    }
    return change instanceof PendingDrain
        ? MoveRules.cutCompleted(state, change.job(), cut)
        : state;
  }

  /** Applies the consequences of an aborted checkpoint, if it is the cut of a change. */
  public static ClusterState aborted(
      ClusterState state, JobId id, CheckpointState cut, AbortCause cause) {
    JobChange change = JobChange.cutBy(state, state.existing(id), cut.kind());
    if (change instanceof PendingRescale rescale) {
      return RescaleSteps.cutAborted(state, rescale, cut, cause);
    }
    return change instanceof PendingStop stop
        ? StopRules.cutAborted(state, stop, cut, cause)
        : state;
  }

  /** Applies the consequences of the end of the job's attempt for another reason than a cut. */
  public static ClusterState attemptEnded(ClusterState state, JobId id) {
    for (JobChange change : JobChange.requested(state, state.existing(id))) {
      if (change instanceof PendingRescale rescale) {
        return RescaleSteps.attemptEnded(state, rescale);
      }
    }
    return state;
  }

  /**
   * Makes a SALVAGING job ready to restart without a further delay, if all the checkpoints that it
   * was waiting for have ended. Only now does its attempt count as ended for the changes.
   */
  public static ClusterState settleSalvage(ClusterState state, JobId id) {
    JobState job = state.existing(id);
    if (job.status() != JobStatus.SALVAGING || job.unfinishedProgress() > 0) {
      return state;
    }
    RestartBudget due = job.budget().dueAt(state.elapsedMillis());
    JobState restarting = job.withStatus(JobStatus.RESTARTING).withBudget(due);
    return JobRules.giveUpIfExhausted(attemptEnded(state.with(restarting), id), id);
  }

  /** Gives a change up if its slots are gone and it would keep the job from running or moving. */
  static ClusterState slotsChanged(ClusterState state, JobChange change) {
    if (change instanceof PendingRescale rescale) {
      return RescaleSteps.slotsChanged(state, rescale);
    }
    return change instanceof PendingUpgrade upgrade
        ? UpgradeRules.slotsChanged(state, upgrade)
        : state;
  }
}
