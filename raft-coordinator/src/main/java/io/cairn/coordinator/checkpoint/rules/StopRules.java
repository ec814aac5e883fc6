package io.cairn.coordinator.checkpoint.rules;

import io.cairn.api.SinceLevel;
import io.cairn.coordinator.checkpoint.graph.OperatorNode;
import io.cairn.coordinator.checkpoint.state.AttemptState;
import io.cairn.coordinator.checkpoint.state.ClusterState;
import io.cairn.coordinator.checkpoint.state.JobSavepoints;
import io.cairn.coordinator.checkpoint.state.JobState;
import io.cairn.coordinator.checkpoint.state.JobStatus;
import io.cairn.coordinator.protocol.AbortCause;
import io.cairn.coordinator.protocol.AbortReason;
import io.cairn.coordinator.protocol.CheckpointKind;
import io.cairn.coordinator.protocol.CheckpointState;
import io.cairn.coordinator.protocol.Decision;

/**
 * The rules for a job that is on its way to its end, and for a user who withdraws a request to stop
 * with a savepoint. {@link PendingStop} handles a savepoint that fails.
 */
public final class StopRules {

  private StopRules() {}

  /** Returns whether the job is on its way to its end, or a user has asked it to stop. */
  public static boolean isStopping(JobState job) {
    CheckpointState newest = job.checkpoint(job.newestCompleted());
    return job.draining()
        || job.status() == JobStatus.STOPPING
        || job.savepoints().stop() != null
        || (newest != null && newest.kind().endsJob());
  }

  /** Returns whether the job should take its final savepoint now. */
  static boolean isDue(JobState job, long elapsedMillis) {
    JobSavepoints.Stop stop = job.savepoints().stop();
    return stop != null && stop.notBeforeElapsedMillis() <= elapsedMillis;
  }

  /** Withdraws a stop at a user's request, so that the job keeps running. */
  static Verdict takeBack(ClusterState state, JobState job, String who) {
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
    return Verdict.accepted(SalvageRules.settle(on, job.id()));
  }

  /** Restarts a job whose sources have stopped, unless its input has ended and no work is left. */
  static ClusterState goOn(ClusterState state, JobState job, String reason) {
    AttemptState attempt = job.attempt();
    boolean atEnd =
        attempt != null
            && attempt.sourcesAtEnd() == job.spec().graph().countOf(OperatorNode.Kind.SOURCE);
    return job.status() != JobStatus.STOPPING || atEnd
        ? state
        : AttemptEnd.withReason(
            state, job, reason, AbortCause.of(AbortReason.NEWER_ATTEMPT, "the job goes on"));
  }
}
