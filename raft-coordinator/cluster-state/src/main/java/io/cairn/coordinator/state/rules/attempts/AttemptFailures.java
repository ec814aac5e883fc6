package io.cairn.coordinator.state.rules.attempts;

import io.cairn.coordinator.protocol.AbortCause;
import io.cairn.coordinator.protocol.AbortReason;
import io.cairn.coordinator.protocol.Decision;
import io.cairn.coordinator.protocol.value.Attempt;
import io.cairn.coordinator.protocol.value.CheckpointId;
import io.cairn.coordinator.state.event.JobEvent;
import io.cairn.coordinator.state.failure.RestartBudget;
import io.cairn.coordinator.state.model.ClusterState;
import io.cairn.coordinator.state.model.JobState;
import io.cairn.coordinator.state.model.JobStatus;
import io.cairn.coordinator.state.model.Outcome;
import io.cairn.coordinator.state.model.Upgrade;
import io.cairn.coordinator.state.rules.NewerSavepoints;
import io.cairn.coordinator.state.rules.ProtocolSteps;
import io.cairn.coordinator.state.rules.Verdict;
import io.cairn.coordinator.state.rules.changes.ChangeRules;
import io.cairn.coordinator.state.rules.changes.UpgradeRules;
import io.cairn.coordinator.state.rules.jobs.AttemptEnd;
import io.cairn.coordinator.state.rules.jobs.JobRules;
import io.cairn.coordinator.state.setting.Setting;
import io.cairn.coordinator.state.value.RuleLevel;
import java.util.Set;

/** The rules for a failed {@linkplain Attempt attempt}, and for a user who restarts a job. */
public final class AttemptFailures {
  private AttemptFailures() {}

  /**
   * Fails the attempt that is deploying or running. Checkpoints that still wait for acks cannot
   * complete, and are aborted.
   */
  public static ClusterState failAttempt(ClusterState state, JobState job, AbortCause cause) {
    return failAttempt(state, job, cause, Set.of());
  }

  /** Fails the attempt in these failover regions only, or in all regions if the set is empty. */
  public static ClusterState failAttempt(
      ClusterState state, JobState job, AbortCause cause, Set<Integer> down) {
    ClusterState forward = NewerSavepoints.beforeRestart(state, job.id(), cause);
    ClusterState next = ProtocolSteps.abortAll(forward, job, Decision.Which.AWAITING_ACKS, cause);
    ClusterState failed =
        JobRules.failed(
            next,
            job.id(),
            cause,
            JobStatus.RESTARTING,
            job.policy().get(Setting.RESTART_DELAY_MILLIS),
            down);
    return JobRules.giveUpIfExhausted(ChangeRules.attemptEnded(failed, job.id()), job.id());
  }

  /** Fails the attempt and then the job, because another attempt would fail in the same way. */
  static ClusterState failForGood(ClusterState state, JobState job, AbortCause cause) {
    ClusterState failed = failAttempt(state, job, cause);
    JobState now = failed.existing(job.id());
    return now.status() == JobStatus.RESTARTING && now.unfinished().isEmpty()
        ? JobRules.end(failed, now, JobStatus.FAILED, now.reason())
        : failed;
  }

  public static Verdict restart(ClusterState state, JobEvent.RestartJob event) {
    JobState job = state.existing(event.job());
    if (job.status().isEnded()) {
      return Verdict.conflict(
          state, job.id() + " has ended: " + job.status() + "; submit it again, and it continues");
    }
    CheckpointId from = event.from();
    Outcome.Rejected obstacle = from.isNone() ? null : HoldRules.obstacle(job, from);
    if (obstacle != null) {
      return Verdict.rejected(state, obstacle.code(), obstacle.reason());
    }
    String by = event.who().isEmpty() ? "" : " by " + event.who();
    Upgrade upgrade = job.versions().starting();
    if (upgrade != null) {
      return Verdict.accepted(
          UpgradeRules.rollBack(state, job, upgrade, "the job was restarted" + by));
    }
    if (job.attempt() == null) {
      return Verdict.accepted(state);
    }
    AbortCause cause =
        new AbortCause(
            AbortReason.PERSON, "the job was restarted", AbortCause.NO_TASK, event.who());
    ClusterState back = from.isNone() ? state : ProtocolSteps.goBack(state, job, from);
    String reason = "restarted" + (from.isNone() ? "" : " from checkpoint " + from) + by;
    ClusterState over = AttemptEnd.withReason(back, back.existing(job.id()), reason, cause);
    if (job.status() == JobStatus.HELD
        && event.requestId().equals(HoldRules.copyRequest(job))
        && state.hasLevel(RuleLevel.CAREFUL_HEALING)) {
      // Nobody has mended anything, so the pause goes on growing. The job is not to blame, though.
      RestartBudget old = job.budget();
      RestartBudget excused =
          new RestartBudget(
              old.failuresInRow(), old.notBeforeElapsedMillis(), old.failuresInRow(), false);
      over = over.with(over.existing(job.id()).withBudget(excused));
    }
    return Verdict.accepted(ChangeRules.attemptEnded(over, job.id()));
  }
}
