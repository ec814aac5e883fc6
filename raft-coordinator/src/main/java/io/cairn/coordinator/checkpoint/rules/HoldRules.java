package io.cairn.coordinator.checkpoint.rules;

import io.cairn.coordinator.checkpoint.event.Event;
import io.cairn.coordinator.checkpoint.state.AbortCause;
import io.cairn.coordinator.checkpoint.state.AttemptState;
import io.cairn.coordinator.checkpoint.state.AttemptStatus;
import io.cairn.coordinator.checkpoint.state.CheckpointState;
import io.cairn.coordinator.checkpoint.state.ClusterState;
import io.cairn.coordinator.checkpoint.state.JobState;
import io.cairn.coordinator.checkpoint.state.JobStatus;
import io.cairn.coordinator.checkpoint.state.Outcome;
import io.cairn.coordinator.checkpoint.value.CheckpointId;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * What the attempt of a job restores is damaged. To go back to an older checkpoint would commit
 * again what sinks have committed since then, so the job is HELD until a person has repaired the
 * files or decides. A job without sinks commits nothing: it goes back by itself.
 */
public final class HoldRules {
  private HoldRules() {}

  /** Whether a task says that it found this. */
  static boolean isDamage(AttemptState attempt, Event.TaskStatusUpdate failed) {
    CheckpointId named = failed.checkpoint();
    CheckpointId restored = attempt.restoreFrom();
    // A job that begins from a savepoint, or from another cluster's checkpoint, restores NONE.
    return attempt.status() == AttemptStatus.DEPLOYING
        && !named.isNone()
        && (restored.isNone() || restored.equals(named));
  }

  /** The live attempt is over. */
  static ClusterState damaged(ClusterState state, JobState job, AbortCause cause) {
    List<CheckpointId> older = older(job);
    if (job.spec().graph().sinks().length == 0 && !older.isEmpty()) {
      CheckpointId last = older.get(older.size() - 1);
      AbortCause back = cause.withDetail("goes back to checkpoint " + last + ": " + cause.detail());
      ClusterState without = backTo(state, job, last);
      return JobRules.failAttempt(without, without.existing(job.id()), back);
    }
    ClusterState held = JobRules.failed(state, job.id(), cause, JobStatus.HELD, 0, Set.of());
    return RescaleRules.attemptFailed(held, job.id());
  }

  /** What a job could go back to, ascending; nothing, if it has stopped with a savepoint. */
  private static List<CheckpointId> older(JobState job) {
    if (hasStopped(job)) {
      return List.of();
    }
    return job.retained().stream()
        .map(CheckpointState::id)
        .filter(id -> id.compareTo(job.newestCompleted()) < 0)
        .toList();
  }

  private static boolean hasStopped(JobState job) {
    CheckpointState newest = job.checkpoint(job.newestCompleted());
    return newest != null && newest.kind().isSavepoint();
  }

  /** What a person can do for a job that is HELD. */
  public static String wayOut(JobState job) {
    List<CheckpointId> older = older(job);
    String repair = "repair what is damaged, then 'cairn job restart " + job.spec().name() + "'";
    if (hasStopped(job)) {
      return repair + "; or cancel it, and submit it from another savepoint";
    }
    return repair
        + (older.isEmpty()
            ? "; no older checkpoint is retained"
            : "; or with '--from "
                + older.get(older.size() - 1)
                + "' from an older checkpoint, "
                + "which commits again what was committed since");
  }

  /**
   * Why a job cannot begin again from this checkpoint; null if it can.
   *
   * @param from not NONE
   */
  static Outcome.@Nullable Rejected obstacle(JobState job, CheckpointId from) {
    if (job.status() != JobStatus.HELD) {
      return new Outcome.Rejected(
          Outcome.Code.CONFLICT,
          job.id()
              + " is "
              + job.status()
              + "; only a job that is HELD goes back to an older checkpoint");
    }
    if (hasStopped(job)) {
      return new Outcome.Rejected(
          Outcome.Code.CONFLICT,
          job.id()
              + " has stopped with a savepoint, and that is what is damaged; cancel the job, and"
              + " submit it from another savepoint");
    }
    List<CheckpointId> older = older(job);
    return older.contains(from)
        ? null
        : new Outcome.Rejected(
            Outcome.Code.NOT_FOUND,
            job.id()
                + " has no checkpoint "
                + from
                + " to go back to; "
                + (older.isEmpty() ? "none older is retained" : "there are " + older));
  }

  /** The newer ones are given up, with their files. */
  static ClusterState backTo(ClusterState state, JobState job, CheckpointId to) {
    ClusterState next = state.with(job.withNewestCompleted(to));
    for (CheckpointState newer : job.retained()) {
      if (newer.id().compareTo(to) > 0) {
        next = Retention.subsume(next, job.id(), newer);
      }
    }
    return next;
  }
}
