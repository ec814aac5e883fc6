package io.cairn.coordinator.state.rules.checkpoints;

import io.cairn.coordinator.protocol.AbortCause;
import io.cairn.coordinator.protocol.AbortReason;
import io.cairn.coordinator.protocol.CheckpointState;
import io.cairn.coordinator.state.model.AttemptState;
import io.cairn.coordinator.state.model.ClusterState;
import io.cairn.coordinator.state.model.JobState;
import io.cairn.coordinator.state.rules.attempts.AttemptFailures;
import io.cairn.coordinator.state.rules.jobs.JobRules;
import io.cairn.coordinator.state.setting.JobSettings;
import io.cairn.coordinator.state.setting.Setting;
import io.cairn.coordinator.state.value.JobId;

/**
 * Fails a job's attempt, which is its current deployment, when more checkpoints fail in a row than
 * the job's policy tolerates. A job whose checkpoints keep failing makes no durable progress.
 * Failures are counted per attempt, and only while the policy limits their number. A completed
 * checkpoint resets the count. A savepoint does not affect the count, whether it fails or
 * completes.
 */
final class FailureRules {
  private FailureRules() {}

  /**
   * Counts an aborted checkpoint if its cause is a failure, and fails the attempt when the limit is
   * exceeded.
   *
   * @param storeOutage whether an outage of a store has caused the abort
   */
  static ClusterState count(
      ClusterState state, JobId id, CheckpointState ended, AbortCause cause, boolean storeOutage) {
    JobState job = state.existing(id);
    AttemptState attempt = job.attempt();
    long tolerable = job.policy().get(Setting.TOLERABLE_FAILURES);
    if (!ended.kind().isProgress()
        || !cause.reason().isFailure()
        || tolerable == JobSettings.UNLIMITED
        || attempt == null
        || !job.isLiveAttempt(ended.attempt())) {
      return state;
    }
    int failures = attempt.checkpointFailures() + 1;
    JobState counted = job.withAttempt(attempt.withCheckpointFailures(failures));
    ClusterState next = state.with(counted);
    if (failures <= tolerable) {
      return next;
    }
    String reason =
        failures
            + " checkpoints failed in a row, "
            + tolerable
            + " are tolerated; the last was "
            + ended.id()
            + ", "
            + cause.reason()
            + ": "
            + cause.detail();
    JobState failing = JobRules.excusedIf(storeOutage, next, counted);
    return AttemptFailures.failAttempt(
        next.with(failing), failing, AbortCause.of(AbortReason.TASK_LOST, reason));
  }

  /** Resets the count, because a checkpoint of the job has completed. */
  static JobState forget(JobState job) {
    AttemptState attempt = job.attempt();
    return attempt == null || attempt.checkpointFailures() == 0
        ? job
        : job.withAttempt(attempt.withCheckpointFailures(0));
  }
}
