package io.cairn.coordinator.state.rules.jobs;

import io.cairn.coordinator.protocol.AbortCause;
import io.cairn.coordinator.protocol.AbortReason;
import io.cairn.coordinator.protocol.Decision;
import io.cairn.coordinator.state.failure.RestartBudget;
import io.cairn.coordinator.state.model.AttemptState;
import io.cairn.coordinator.state.model.AttemptStatus;
import io.cairn.coordinator.state.model.ClusterState;
import io.cairn.coordinator.state.model.JobState;
import io.cairn.coordinator.state.model.JobStatus;
import io.cairn.coordinator.state.rules.ProtocolSteps;
import io.cairn.coordinator.state.rules.Verdict;
import io.cairn.coordinator.state.setting.CheckpointSchedule;
import io.cairn.coordinator.state.setting.Setting;
import io.cairn.coordinator.state.value.JobId;
import io.cairn.coordinator.state.value.RuleLevel;
import io.cairn.coordinator.state.value.Text;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The rules for the failure and the end of a job. They count failed attempts, and end a job that
 * has failed too often to be restarted.
 */
public final class JobRules {

  private JobRules() {}

  /**
   * Marks the attempt as failed, and gives the job the status {@code to}. After {@code waitMillis},
   * the job may restart. If it is waiting for a checkpoint's uploads, it stops waiting at that
   * time.
   */
  public static ClusterState failed(
      ClusterState state,
      JobId id,
      AbortCause cause,
      JobStatus to,
      long waitMillis,
      Set<Integer> down) {
    JobState now = FailureHistoryRules.noticed(state, state.existing(id), cause);
    AttemptState attempt = now.attempt();
    if (attempt == null) {
      return state;
    }
    RestartBudget before = isForgiven(state, now) ? RestartBudget.FRESH : now.budget();
    long due = state.elapsedMillis() + waitMillis;
    JobState failed =
        now.withStatus(to)
            .withAttempt(
                down.isEmpty()
                    ? attempt.withStatus(AttemptStatus.FAILED)
                    : attempt.partlyDown(down, now.spec().graph()))
            .withCounters(now.counters().plusRestart(state.elapsedMillis()))
            .withBudget(before.plusFailure().dueAt(due < 0 ? Long.MAX_VALUE : due))
            .withReasonAt(cause.detail(), state.wallMillis());
    return state.with(failed);
  }

  /**
   * Keeps the failure that the caller is about to record from using up a restart, if an outage of a
   * store or a sick agent has caused it. A job that allows no restarts fails even then, because its
   * user has said that it must not run twice.
   */
  public static JobState excusedIf(boolean blameless, ClusterState state, JobState job) {
    if (!blameless
        || !state.hasLevel(RuleLevel.STORE_OUTAGES)
        || job.policy().get(Setting.MAX_RESTARTS) == 0) {
      return job;
    }
    RestartBudget before =
        isForgiven(state, job) ? RestartBudget.FRESH.dueAt(state.elapsedMillis()) : job.budget();
    return job.withBudget(before.plusExcused());
  }

  /**
   * Returns whether the job's earlier failures no longer count against its restart limit. Normally
   * a completed checkpoint resets the count, but a job without periodic checkpoints may never
   * complete one. For such a job, the count is reset once an attempt has lasted long enough.
   * Otherwise the job would fail permanently once it had lost enough agents, even if the losses
   * were years apart.
   */
  private static boolean isForgiven(ClusterState state, JobState job) {
    boolean takesNone = job.schedule().mode() != CheckpointSchedule.Mode.ON;
    long sinceDue = state.elapsedMillis() - job.budget().notBeforeElapsedMillis();
    return takesNone && sinceDue >= RestartBudget.FORGIVEN_AFTER_MILLIS;
  }

  /**
   * Ends the job as FAILED if too many attempts have failed in a row. The job does not end while it
   * has unfinished checkpoints, because one of them may still complete and reset the count of
   * failures. Nor does it end during an upgrade, which has another version to try.
   */
  public static ClusterState giveUpIfExhausted(ClusterState state, JobId id) {
    JobState job = state.existing(id);
    if (!isExhausted(job) || job.versions().inProgress() != null) {
      return state;
    }
    return end(state, job, JobStatus.FAILED, job.reason());
  }

  /** Returns whether the job has used up its restarts, and no checkpoint can give them back. */
  public static boolean isExhausted(JobState job) {
    return job.status() == JobStatus.RESTARTING
        && job.budget().counted() > job.policy().get(Setting.MAX_RESTARTS)
        && job.unfinished().isEmpty();
  }

  /** Ends the job permanently, and aborts all its unfinished checkpoints. */
  public static ClusterState end(ClusterState state, JobState job, JobStatus how, String reason) {
    AbortCause cause = AbortCause.of(AbortReason.JOB_ENDED, reason);
    ClusterState next = ProtocolSteps.abortAll(state, job, Decision.Which.ALL, cause);
    JobState now = next.existing(job.id());
    AttemptState attempt = now.attempt();
    JobState ended =
        now.withStatus(how)
            .withReasonAt(Text.reason(reason), state.wallMillis())
            .withScale(now.scale().withWish(null));
    return next.with(
        attempt == null ? ended : ended.withAttempt(attempt.withStatus(AttemptStatus.ENDED)));
  }

  /** Returns the refusal of a command that must wait for the upgrade, or null if none runs. */
  public static @Nullable Verdict mustWaitForUpgrade(ClusterState state, JobState job) {
    return job.versions().inProgress() == null
        ? null
        : Verdict.conflict(state, job.id() + " is being upgraded; wait until that is done");
  }
}
