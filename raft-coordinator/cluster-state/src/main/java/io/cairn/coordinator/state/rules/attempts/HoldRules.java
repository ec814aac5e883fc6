package io.cairn.coordinator.state.rules.attempts;

import io.cairn.coordinator.protocol.AbortCause;
import io.cairn.coordinator.protocol.CheckpointKind;
import io.cairn.coordinator.protocol.CheckpointState;
import io.cairn.coordinator.protocol.value.CheckpointId;
import io.cairn.coordinator.state.event.JobEvent;
import io.cairn.coordinator.state.model.AgentKill;
import io.cairn.coordinator.state.model.AttemptState;
import io.cairn.coordinator.state.model.AttemptStatus;
import io.cairn.coordinator.state.model.ClusterState;
import io.cairn.coordinator.state.model.JobState;
import io.cairn.coordinator.state.model.JobStatus;
import io.cairn.coordinator.state.model.Outcome;
import io.cairn.coordinator.state.rules.ProtocolSteps;
import io.cairn.coordinator.state.rules.Requests;
import io.cairn.coordinator.state.rules.Verdict;
import io.cairn.coordinator.state.rules.changes.ChangeRules;
import io.cairn.coordinator.state.rules.jobs.JobRules;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The rules for a job whose checkpoint turns out to be damaged during a restore. Going back to an
 * older checkpoint would make the sinks commit the same output again. So the job gets the status
 * HELD, in which it does not run, until a user repairs the files or decides to go back. A job
 * without sinks commits nothing, and goes back automatically.
 *
 * <p>A job is also HELD if the leader finds that it keeps killing its agents.
 */
public final class HoldRules {
  private HoldRules() {}

  /**
   * Returns whether a task's failure reports damage in the checkpoint that the attempt restores.
   */
  static boolean isDamage(AttemptState attempt, JobEvent.TaskStatusUpdate failed) {
    CheckpointId named = failed.checkpoint();
    CheckpointId restored = attempt.restoreFrom();
    // If the job starts from a savepoint or from another cluster's checkpoint, the attempt's
    // restoreFrom is NONE. Any checkpoint that the task names then counts.
    return attempt.status() == AttemptStatus.DEPLOYING
        && !named.isNone()
        && (restored.isNone() || restored.equals(named));
  }

  /** Ends the attempt. The job either goes back to an older checkpoint or becomes HELD. */
  static ClusterState damaged(ClusterState state, JobState job, AbortCause cause) {
    List<CheckpointId> older = older(job);
    if (job.spec().graph().sinks().length == 0 && !older.isEmpty()) {
      CheckpointId last = older.get(older.size() - 1);
      AbortCause back = cause.withDetail("goes back to checkpoint " + last + ": " + cause.detail());
      ClusterState without = ProtocolSteps.goBack(state, job, last);
      return AttemptFailures.failAttempt(without, without.existing(job.id()), back);
    }
    ClusterState held = JobRules.failed(state, job.id(), cause, JobStatus.HELD, 0, Set.of());
    return ChangeRules.attemptEnded(held, job.id());
  }

  /** Returns the id of the request with which the leader restarts a job for an agent's copy. */
  public static String copyRequest(JobState job) {
    return "copy-" + job.id() + "-" + job.attemptNumber();
  }

  /** Returns whether an agent's copy may be the only state from which the job can start. */
  public static boolean needsCopy(ClusterState state, JobState job) {
    return job.status() == JobStatus.HELD
        || job.files().missing().size() > 0
        || Requests.isRestartAnswered(state, copyRequest(job));
  }

  /** Holds a restarting job for a user's decision, and stops the regions that still run. */
  public static Verdict killsAgents(ClusterState state, JobEvent.JobHeld event) {
    JobState job = state.job(event.job());
    AttemptState attempt = job == null ? null : job.attempt();
    if (job == null
        || attempt == null
        || job.status() != JobStatus.RESTARTING
        || !attempt.number().equals(event.attempt())
        || !job.unfinished().isEmpty()
        || job.versions().starting() != null) {
      return Verdict.ignored(state, event.job() + " is not about to restart");
    }
    return Verdict.accepted(
        state.with(
            job.withStatus(JobStatus.HELD)
                .withAttempt(attempt.withStatus(AttemptStatus.FAILED))
                .withBudget(job.budget().killingAgents())
                .withReasonAt(event.reason(), state.wallMillis())));
  }

  /**
   * Returns the checkpoints that the job could go back to, oldest first. The list is empty if the
   * job has stopped with a savepoint.
   */
  private static List<CheckpointId> older(JobState job) {
    if (hasStopped(job)) {
      return List.of();
    }
    return job.retained().stream()
        .filter(each -> !job.versions().isAbandoned(each.attempt()))
        .map(CheckpointState::id)
        .filter(id -> id.compareTo(job.newestCompleted()) < 0)
        .toList();
  }

  private static boolean hasStopped(JobState job) {
    CheckpointState newest = job.checkpoint(job.newestCompleted());
    return newest != null && newest.kind() == CheckpointKind.FINAL_SAVEPOINT;
  }

  /** Returns the advice for a user whose job is HELD. */
  public static String remedy(JobState job) {
    if (job.budget().killsAgents()) {
      String name = job.spec().name();
      String other =
          job.reason().contains(AgentKill.Cause.TASK.what())
              ? "raise its cancellationTimeoutMillis"
              : job.reason().contains(AgentKill.Cause.RESOURCES.what())
                  ? "free or raise what it has used up"
                  : "give the agents more memory";
      return "correct its code and 'cairn job upgrade %s'; or %s, then 'cairn job restart %s'"
          .formatted(name, other, name);
    }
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
   * Returns why a job cannot restart from this checkpoint, or null if it can.
   *
   * @param from the checkpoint, which must not be NONE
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
}
