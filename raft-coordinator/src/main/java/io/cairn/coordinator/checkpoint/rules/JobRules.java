package io.cairn.coordinator.checkpoint.rules;

import io.cairn.coordinator.checkpoint.event.Event;
import io.cairn.coordinator.checkpoint.state.AbortCause;
import io.cairn.coordinator.checkpoint.state.AbortReason;
import io.cairn.coordinator.checkpoint.state.AttemptState;
import io.cairn.coordinator.checkpoint.state.AttemptStatus;
import io.cairn.coordinator.checkpoint.state.CheckpointSchedule;
import io.cairn.coordinator.checkpoint.state.ClusterState;
import io.cairn.coordinator.checkpoint.state.JobState;
import io.cairn.coordinator.checkpoint.state.JobStatus;
import io.cairn.coordinator.checkpoint.state.RestartBudget;
import io.cairn.coordinator.checkpoint.state.Setting;
import io.cairn.coordinator.checkpoint.state.StopMode;
import io.cairn.coordinator.checkpoint.value.JobId;
import io.cairn.coordinator.checkpoint.value.Text;
import java.util.Set;

/** A job's attempt fails, the job gives up, or a person stops it. */
final class JobRules {
  /**
   * From this format level on a person can cancel a job that FAILED: they have seen it, and its
   * alarm ends.
   */
  private static final int SEEN_LEVEL = 3;

  private JobRules() {}

  /** The live attempt is over; checkpoints that still want acks cannot complete: TASK_LOST. */
  static ClusterState failAttempt(ClusterState state, JobState job, AbortCause cause) {
    return failAttempt(state, job, cause, Set.of());
  }

  /** Only in these parts of the job; none: in all. */
  static ClusterState failAttempt(
      ClusterState state, JobState job, AbortCause cause, Set<Integer> down) {
    ClusterState next = Ending.abortAll(state, job, open -> open.status().wantsAcks(), cause);
    ClusterState failed =
        failed(
            next,
            job.id(),
            cause,
            JobStatus.RESTARTING,
            job.policy().get(Setting.RESTART_DELAY_MILLIS),
            down);
    return giveUpIfExhausted(RescaleRules.attemptFailed(failed, job.id()), job.id());
  }

  /** The attempt counts as failed, and what is next is due after so long. */
  static ClusterState failed(
      ClusterState state,
      JobId id,
      AbortCause cause,
      JobStatus to,
      long waitMillis,
      Set<Integer> down) {
    JobState now = state.existing(id);
    AttemptState attempt = now.attempt();
    if (attempt == null) {
      return state;
    }
    int before = isForgiven(state, now) ? 0 : now.budget().failuresInRow();
    long due = state.elapsedMillis() + waitMillis;
    JobState failed =
        now.withStatus(to)
            .withAttempt(
                down.isEmpty()
                    ? attempt.withStatus(AttemptStatus.FAILED)
                    : attempt.partlyDown(down, now.spec().graph()))
            .withCounters(now.counters().plusRestart(state.elapsedMillis()))
            .withBudget(new RestartBudget(before + 1, due < 0 ? Long.MAX_VALUE : due))
            .withReasonAt(cause.detail(), state.wallMillis());
    return state.with(failed);
  }

  /**
   * Whether the failures before this one are forgotten. A COMPLETED checkpoint does that; a job
   * that takes none by itself would otherwise end with the eleventh agent that it loses in years.
   */
  private static boolean isForgiven(ClusterState state, JobState job) {
    boolean takesNone = job.schedule().mode() != CheckpointSchedule.Mode.ON;
    long sinceDue = state.elapsedMillis() - job.budget().notBeforeElapsedMillis();
    return takesNone && sinceDue >= RestartBudget.FORGIVEN_AFTER_MILLIS;
  }

  /**
   * FAILED when too many attempts failed in a row, unless a COMMITTING checkpoint may still count.
   */
  static ClusterState giveUpIfExhausted(ClusterState state, JobId id) {
    JobState job = state.existing(id);
    boolean exhausted = job.budget().failuresInRow() > job.policy().get(Setting.MAX_RESTARTS);
    if (job.status() != JobStatus.RESTARTING || !exhausted || !job.unfinished().isEmpty()) {
      return state;
    }
    return end(state, job, JobStatus.FAILED, job.reason());
  }

  /** The live attempt failed, and another would as well. */
  static ClusterState failForGood(ClusterState state, JobState job, AbortCause cause) {
    ClusterState failed = failAttempt(state, job, cause);
    JobState now = failed.existing(job.id());
    return now.status() == JobStatus.RESTARTING && now.unfinished().isEmpty()
        ? end(failed, now, JobStatus.FAILED, now.reason())
        : failed;
  }

  /** The job ends for good; whatever is undecided is aborted. */
  static ClusterState end(ClusterState state, JobState job, JobStatus how, String reason) {
    AbortCause cause = AbortCause.of(AbortReason.JOB_ENDED, reason);
    ClusterState next = Ending.abortAll(state, job, any -> true, cause);
    JobState now = next.existing(job.id());
    AttemptState attempt = now.attempt();
    JobState ended =
        now.withStatus(how)
            .withReasonAt(Text.reason(reason), state.wallMillis())
            .withScale(now.scale().withWish(null));
    return next.with(
        attempt == null ? ended : ended.withAttempt(attempt.withStatus(AttemptStatus.ENDED)));
  }

  static Verdict stop(ClusterState state, Event.StopJob event) {
    JobState job = state.existing(event.job());
    if (job.status() == JobStatus.FAILED
        && event.mode() == StopMode.CANCEL
        && state.members().format() >= SEEN_LEVEL) {
      return Verdict.accepted(state.with(job.withStatus(JobStatus.CANCELLED)));
    }
    if (job.status().isEnded()) {
      return Verdict.conflict(state, job.id() + " has ended: " + job.status());
    }
    if (event.mode() == StopMode.CANCEL) {
      return Verdict.accepted(end(state, job, JobStatus.CANCELLED, "cancelled by a person"));
    }
    if (event.mode() == StopMode.SAVEPOINT) {
      return SavepointRules.stop(state, job, event);
    }
    if (event.mode() == StopMode.CONTINUE) {
      return StopRules.takeBack(state, job, event.who());
    }
    if (job.savepoints().stop() != null) {
      return Verdict.conflict(
          state,
          job.id() + " is stopping with a savepoint; wait for it, take it back, or cancel the job");
    }
    return Verdict.accepted(job.draining() ? state : state.with(job.withDraining(true)));
  }
}
