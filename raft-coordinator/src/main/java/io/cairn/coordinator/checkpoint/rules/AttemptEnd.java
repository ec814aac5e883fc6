package io.cairn.coordinator.checkpoint.rules;

import io.cairn.coordinator.checkpoint.failure.RestartBudget;
import io.cairn.coordinator.checkpoint.state.AttemptState;
import io.cairn.coordinator.checkpoint.state.AttemptStatus;
import io.cairn.coordinator.checkpoint.state.ClusterState;
import io.cairn.coordinator.checkpoint.state.JobState;
import io.cairn.coordinator.checkpoint.state.JobStatus;
import io.cairn.coordinator.checkpoint.value.Text;
import io.cairn.coordinator.protocol.AbortCause;
import io.cairn.coordinator.protocol.AbortReason;
import io.cairn.coordinator.protocol.Decision;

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
}
