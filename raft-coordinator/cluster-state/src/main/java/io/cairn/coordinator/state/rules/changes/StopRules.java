package io.cairn.coordinator.state.rules.changes;

import io.cairn.api.SinceLevel;
import io.cairn.coordinator.protocol.AbortCause;
import io.cairn.coordinator.protocol.AbortReason;
import io.cairn.coordinator.protocol.CheckpointKind;
import io.cairn.coordinator.protocol.CheckpointState;
import io.cairn.coordinator.protocol.Decision;
import io.cairn.coordinator.state.event.JobEvent;
import io.cairn.coordinator.state.graph.OperatorNode;
import io.cairn.coordinator.state.model.AbortTexts;
import io.cairn.coordinator.state.model.AttemptState;
import io.cairn.coordinator.state.model.ClusterState;
import io.cairn.coordinator.state.model.JobChange;
import io.cairn.coordinator.state.model.JobSavepoints;
import io.cairn.coordinator.state.model.JobState;
import io.cairn.coordinator.state.model.JobStatus;
import io.cairn.coordinator.state.model.PendingStop;
import io.cairn.coordinator.state.model.StopMode;
import io.cairn.coordinator.state.rules.ProtocolSteps;
import io.cairn.coordinator.state.rules.Verdict;
import io.cairn.coordinator.state.rules.jobs.AttemptEnd;
import io.cairn.coordinator.state.rules.jobs.JobRules;
import io.cairn.coordinator.state.rules.restores.SavepointRules;
import org.jspecify.annotations.Nullable;

/** The rules for stopping a job, and for a stop with a savepoint that fails or is withdrawn. */
public final class StopRules {

  private static final long MIN_PAUSE_MILLIS = 10_000;
  private static final long MAX_PAUSE_MILLIS = 600_000;

  private StopRules() {}

  /** Returns whether the job should take its final savepoint now. */
  public static boolean isDue(JobState job, long elapsedMillis) {
    JobSavepoints.Stop stop = job.savepoints().stop();
    return stop != null && stop.notBeforeElapsedMillis() <= elapsedMillis;
  }

  /** Withdraws a stop at a user's request, so that the job keeps running. */
  private static Verdict takeBack(ClusterState state, JobState job, String who) {
    if (state.members().format() < SinceLevel.REPEATED_STOPS || job.savepoints().stop() == null) {
      return Verdict.conflict(state, job.id() + " is not stopping with a savepoint");
    }
    CheckpointState newest = job.checkpoint(job.newestCompleted());
    if (newest != null && newest.kind() == CheckpointKind.FINAL_SAVEPOINT) {
      return Verdict.conflict(state, "the savepoint is complete, and " + job.id() + " ends");
    }
    String reason = "the stop was taken back" + (who.isEmpty() ? "" : " by " + who);
    AbortCause cause = new AbortCause(AbortReason.PERSON, reason, AbortCause.NO_TASK, who);
    ClusterState next = state.with(job.withSavepoints(job.savepoints().withStop(null)));
    next = ProtocolSteps.abortAll(next, job, Decision.Which.FINAL_SAVEPOINTS, cause);
    ClusterState on = goOn(next, next.existing(job.id()), reason);
    return Verdict.accepted(ChangeRules.settleSalvage(on, job.id()));
  }

  /** Restarts a job whose sources have stopped, unless its input has ended and no work is left. */
  private static ClusterState goOn(ClusterState state, JobState job, String reason) {
    AttemptState attempt = job.attempt();
    boolean atEnd =
        attempt != null
            && attempt.sourcesAtEnd() == job.spec().graph().countOf(OperatorNode.Kind.SOURCE);
    return job.status() != JobStatus.STOPPING || atEnd
        ? state
        : AttemptEnd.withReason(
            state, job, reason, AbortCause.of(AbortReason.NEWER_ATTEMPT, "the job goes on"));
  }

  public static Verdict stop(ClusterState state, JobEvent.StopJob event) {
    JobState job = state.existing(event.job());
    if (job.status() == JobStatus.FAILED
        && event.mode() == StopMode.CANCEL
        && state.members().format() >= SinceLevel.CANCELLED_FAILURES) {
      return Verdict.accepted(state.with(job.withStatus(JobStatus.CANCELLED)));
    }
    if (job.status().isEnded()) {
      return Verdict.conflict(state, job.id() + " has ended: " + job.status());
    }
    if (event.mode() == StopMode.CANCEL) {
      return Verdict.accepted(
          JobRules.end(state, job, JobStatus.CANCELLED, "cancelled by a person"));
    }
    Verdict upgrading = JobRules.mustWaitForUpgrade(state, job);
    if (upgrading != null) {
      return upgrading;
    }
    if (event.mode() == StopMode.SAVEPOINT) {
      return withSavepoint(state, job, event);
    }
    if (event.mode() == StopMode.CONTINUE) {
      return takeBack(state, job, event.who());
    }
    if (job.savepoints().stop() != null) {
      return Verdict.conflict(
          state,
          job.id() + " is stopping with a savepoint; wait for it, take it back, or cancel the job");
    }
    return Verdict.accepted(job.draining() ? state : state.with(job.withDraining(true)));
  }

  /**
   * Records that the job is to stop with a savepoint. From now on, the job takes no other
   * checkpoint.
   */
  private static Verdict withSavepoint(ClusterState state, JobState job, JobEvent.StopJob event) {
    JobSavepoints.Stop wanted = new JobSavepoints.Stop(event.name(), event.who());
    JobSavepoints.Stop known = job.savepoints().stop();
    if (known != null && known.name().equals(wanted.name())) {
      return Verdict.accepted(state);
    }
    String obstacle = obstacle(state, job);
    if (obstacle != null) {
      return Verdict.conflict(state, obstacle);
    }
    Verdict refusal = SavepointRules.refuse(state, job, event.name());
    if (refusal != null) {
      return refusal;
    }
    JobState stopping = job.withSavepoints(job.savepoints().withStop(wanted));
    return Verdict.accepted(
        state.with(
            stopping.status() == JobStatus.RUNNING
                ? stopping.withStatus(JobStatus.STOPPING)
                : stopping));
  }

  private static @Nullable String obstacle(ClusterState state, JobState job) {
    String conflict = JobChange.conflict(state, job, CheckpointKind.FINAL_SAVEPOINT);
    return conflict == null && job.isStopping()
        ? job.id() + " is ending its input already, and finishes by itself"
        : conflict;
  }

  /**
   * Lets the job resume processing, and try the savepoint again after a pause. The pause is twice
   * as long as the aborted savepoint took, within fixed limits.
   */
  static ClusterState cutAborted(
      ClusterState state, PendingStop pending, CheckpointState cut, AbortCause cause) {
    if (state.members().format() < SinceLevel.REPEATED_STOPS) {
      return state;
    }
    JobState job = pending.job();
    long took = state.elapsedMillis() - cut.requestedElapsedMillis();
    long pause = Math.max(MIN_PAUSE_MILLIS, Math.min(MAX_PAUSE_MILLIS, 2 * took));
    JobState later =
        job.withSavepoints(
            job.savepoints().withStop(pending.stop().notBefore(state.elapsedMillis() + pause)));
    String reason = "not stopped yet: the savepoint was aborted, " + AbortTexts.of(cause);
    return goOn(state.with(later), later, reason);
  }
}
