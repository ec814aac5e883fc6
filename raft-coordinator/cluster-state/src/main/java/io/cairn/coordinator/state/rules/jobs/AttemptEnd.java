package io.cairn.coordinator.state.rules.jobs;

import io.cairn.coordinator.protocol.AbortCause;
import io.cairn.coordinator.protocol.AbortReason;
import io.cairn.coordinator.protocol.Decision;
import io.cairn.coordinator.state.failure.RestartBudget;
import io.cairn.coordinator.state.model.AttemptState;
import io.cairn.coordinator.state.model.AttemptStatus;
import io.cairn.coordinator.state.model.ClusterState;
import io.cairn.coordinator.state.model.JobChange;
import io.cairn.coordinator.state.model.JobState;
import io.cairn.coordinator.state.model.JobStatus;
import io.cairn.coordinator.state.rules.NewerSavepoints;
import io.cairn.coordinator.state.rules.ProtocolSteps;
import io.cairn.coordinator.state.value.Text;

/**
 * The rules for ending an attempt that has not failed, so that the next one is due at once. A
 * {@link JobChange} ends an attempt in this way, and so does a user who restarts the job.
 */
public final class AttemptEnd {
  public static final AbortCause REPLACED =
      AbortCause.of(AbortReason.NEWER_ATTEMPT, "the job gets another attempt");

  private AttemptEnd() {}

  /** Ends the attempt, if there is one, so that a job with another graph or code can follow. */
  public static ClusterState replaced(ClusterState state, JobState job) {
    return end(state, job, REPLACED);
  }

  /** Ends the attempt, and records why the job restarts. */
  public static ClusterState withReason(
      ClusterState state, JobState job, String reason, AbortCause cause) {
    JobState explained = job.withReasonAt(Text.reason(reason), state.wallMillis());
    return end(state.with(explained), explained, cause);
  }

  /** Counts no failure. Checkpoints that still wait for acks are aborted. */
  private static ClusterState end(ClusterState state, JobState job, AbortCause cause) {
    ClusterState forward = NewerSavepoints.beforeRestart(state, job.id(), cause);
    ClusterState next = ProtocolSteps.abortAll(forward, job, Decision.Which.AWAITING_ACKS, cause);
    JobState waiting =
        next.existing(job.id())
            .withStatus(job.attempt() == null ? JobStatus.SUBMITTED : JobStatus.RESTARTING)
            .withBudget(new RestartBudget(0, state.elapsedMillis()));
    AttemptState attempt = job.attempt();
    return next.with(
        attempt == null ? waiting : waiting.withAttempt(attempt.withStatus(AttemptStatus.FAILED)));
  }
}
