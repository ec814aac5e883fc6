package io.cairn.coordinator.checkpoint.rules;

import io.cairn.coordinator.checkpoint.event.JobEvent;
import io.cairn.coordinator.checkpoint.failure.RestartBudget;
import io.cairn.coordinator.checkpoint.state.AttemptState;
import io.cairn.coordinator.checkpoint.state.AttemptStatus;
import io.cairn.coordinator.checkpoint.state.ClusterState;
import io.cairn.coordinator.checkpoint.state.JobState;
import io.cairn.coordinator.checkpoint.state.JobStatus;
import io.cairn.coordinator.checkpoint.state.Outcome;
import io.cairn.coordinator.checkpoint.state.Upgrade;
import io.cairn.coordinator.checkpoint.value.JobId;
import io.cairn.coordinator.checkpoint.value.Text;
import io.cairn.coordinator.protocol.AbortCause;
import io.cairn.coordinator.protocol.AbortReason;
import io.cairn.coordinator.protocol.Decision;
import io.cairn.coordinator.protocol.value.CheckpointId;

/**
 * The rules for ending an attempt that has not failed, so that the next one is due at once. A
 * {@link JobChange} ends an attempt in this way, and so does a user who restarts the job.
 */
final class AttemptEnd {
  static final AbortCause REPLACED =
      AbortCause.of(AbortReason.NEWER_ATTEMPT, "the job gets another attempt");

  private AttemptEnd() {}

  /** Ends the attempt, if there is one, so that a job with another graph or code can follow. */
  static ClusterState replaced(ClusterState state, JobState job) {
    return end(state, job, REPLACED);
  }

  /** Ends the attempt, and records why the job restarts. */
  static ClusterState withReason(
      ClusterState state, JobState job, String reason, AbortCause cause) {
    JobState explained = job.withReasonAt(Text.reason(reason), state.wallMillis());
    return end(state.with(explained), explained, cause);
  }

  /** Counts no failure. Checkpoints that still wait for acks are aborted. */
  private static ClusterState end(ClusterState state, JobState job, AbortCause cause) {
    ClusterState next = ProtocolSteps.abortAll(state, job, Decision.Which.AWAITING_ACKS, cause);
    JobState waiting =
        next.existing(job.id())
            .withStatus(job.attempt() == null ? JobStatus.SUBMITTED : JobStatus.RESTARTING)
            .withBudget(new RestartBudget(0, state.elapsedMillis()));
    AttemptState attempt = job.attempt();
    return next.with(
        attempt == null ? waiting : waiting.withAttempt(attempt.withStatus(AttemptStatus.FAILED)));
  }

  /** Tells the job's pending changes that its attempt has ended without their cut. */
  static ClusterState tellChanges(ClusterState state, JobId id) {
    ClusterState next = state;
    for (JobChange change : JobChange.requested(state, state.existing(id))) {
      next = change.attemptFailed(next);
    }
    return next;
  }

  static Verdict restart(ClusterState state, JobEvent.RestartJob event) {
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
    ClusterState back = from.isNone() ? state : HoldRules.backTo(state, job, from);
    String reason = "restarted" + (from.isNone() ? "" : " from checkpoint " + from) + by;
    ClusterState over = withReason(back, back.existing(job.id()), reason, cause);
    return Verdict.accepted(tellChanges(over, job.id()));
  }
}
