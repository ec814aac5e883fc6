package io.cairn.coordinator.state.rules.changes;

import io.cairn.coordinator.protocol.AbortCause;
import io.cairn.coordinator.protocol.CheckpointState;
import io.cairn.coordinator.state.event.Event;
import io.cairn.coordinator.state.event.OfJob;
import io.cairn.coordinator.state.event.VersionEvent;
import io.cairn.coordinator.state.failure.RestartBudget;
import io.cairn.coordinator.state.model.ClusterState;
import io.cairn.coordinator.state.model.JobChange;
import io.cairn.coordinator.state.model.JobState;
import io.cairn.coordinator.state.model.JobStatus;
import io.cairn.coordinator.state.model.PendingDrain;
import io.cairn.coordinator.state.model.PendingRescale;
import io.cairn.coordinator.state.model.PendingStop;
import io.cairn.coordinator.state.model.PendingUpgrade;
import io.cairn.coordinator.state.model.Upgrade;
import io.cairn.coordinator.state.rules.Verdict;
import io.cairn.coordinator.state.rules.jobs.AttemptEnd;
import io.cairn.coordinator.state.rules.jobs.JobRules;
import io.cairn.coordinator.state.rules.slots.Slots;
import io.cairn.coordinator.state.value.JobId;
import io.cairn.coordinator.state.value.RuleLevel;
import org.jspecify.annotations.Nullable;

/**
 * The procedure that all {@linkplain JobChange pending changes} of a job share.
 *
 * <ol>
 *   <li>The sources stop, and the job takes a checkpoint, the <em>cut</em>.
 *   <li>The sinks commit the cut. Some sinks fail on purpose if a restore has to commit for them.
 *   <li>The attempt ends. It does so after a {@linkplain #commitMillis limited time} even if a sink
 *       has not committed, which then leaves the commit to its successor.
 *   <li>The next attempt starts from the cut. If it has another graph or other code, and one of its
 *       tasks fails before the change is final, the change is {@linkplain #takeBack taken back}.
 * </ol>
 *
 * <p>A stop has no next attempt, so it waits for its sinks without a limit, as the end of the input
 * does in {@code SinkRules}.
 */
public final class ChangeRules {

  /** How long the sinks get to commit a cut. A healthy one needs some milliseconds. */
  static final long COMMIT_MILLIS = 5_000;

  /** The same for Flink's sinks, whose commit to a table format may write many files. */
  static final long FLINK_COMMIT_MILLIS = 30_000;

  /** The same if a task is on a sick agent, where the commit may never end. */
  static final long SICK_COMMIT_MILLIS = 1_000;

  private ChangeRules() {}

  /** Takes the steps that an accepted event has made possible. */
  public static ClusterState after(ClusterState state, Event event) {
    JobState job = event instanceof OfJob of ? state.job(of.job()) : null;
    JobChange change = job == null ? null : JobChange.committing(state, job);
    return UpgradeSteps.after(
        change == null || awaitsSinks(state, change) ? state : switchOver(state, change), event);
  }

  private static boolean awaitsSinks(ClusterState state, JobChange change) {
    return (change instanceof PendingUpgrade || state.hasLevel(RuleLevel.COMMITTED_CUTS))
        && UpgradeCut.uncommittedSink(change.job(), any -> true) != null;
  }

  /** Ends the attempt at its completed cut, and prepares the job for the next one. */
  private static ClusterState switchOver(ClusterState state, JobChange change) {
    if (change instanceof PendingUpgrade upgrade) {
      return UpgradeSteps.switchAtCut(state, upgrade);
    }
    if (change instanceof PendingRescale rescale) {
      return RescaleSteps.switchAtCut(state, rescale);
    }
    return change instanceof PendingDrain ? MoveRules.switchAtCut(state, change.job()) : state;
  }

  /** Returns how long the sinks get to commit the job's newest checkpoint. */
  static long commitMillis(ClusterState state, JobState job) {
    if (!state.hasLevel(RuleLevel.COMMITTED_CUTS)) {
      return COMMIT_MILLIS;
    }
    if (Slots.of(job).stream()
        .map(place -> state.agent(place.agent()))
        .anyMatch(agent -> agent != null && agent.bars(job.id()))) {
      return SICK_COMMIT_MILLIS;
    }
    // Flink's sinks confirm a cut only behind its in-flight records, however soon they commit it.
    return job.spec().graph().assignsState() && UpgradeCut.isAligned(job)
        ? FLINK_COMMIT_MILLIS
        : COMMIT_MILLIS;
  }

  /**
   * Returns when the present step of the job's change is overdue, by the clock in the replicated
   * state, or {@link Long#MAX_VALUE} if no step has such a limit.
   */
  public static long deadlineElapsedMillis(ClusterState state, JobState job) {
    return Math.min(moveDeadline(state, job), UpgradeSteps.deadlineElapsedMillis(state, job));
  }

  /** The limit of an upgrade also depends on the sinks that it drops, so it is not included. */
  private static long moveDeadline(ClusterState state, JobState job) {
    JobChange change = JobChange.committing(state, job);
    return change instanceof PendingRescale || change instanceof PendingDrain
        ? job.existing(job.newestCompleted()).endedElapsedMillis() + commitMillis(state, job)
        : Long.MAX_VALUE;
  }

  public static Verdict overdue(ClusterState state, VersionEvent.ChangeOverdue event) {
    JobState job = state.existing(event.job());
    JobChange change = JobChange.committing(state, job);
    return change != null && state.elapsedMillis() >= moveDeadline(state, job)
        ? Verdict.accepted(switchOver(state, change))
        : UpgradeSteps.overdue(state, event);
  }

  /**
   * Takes back the upgrade or the rescale whose new attempt has lost a task. The job restarts at
   * once as it was, and uses up no restart, because only the change has failed.
   *
   * @param unfit whether the task has failed on the state that it restored
   * @return the next state, or null if the failure is the job's own
   */
  public static @Nullable ClusterState takeBack(
      ClusterState state, JobState job, String reason, boolean unfit) {
    Upgrade upgrade = job.versions().starting();
    if (upgrade != null) {
      return UpgradeRules.rollBack(
          state, job, UpgradeRules.blamingState(state, upgrade, unfit), reason);
    }
    JobState old = RescaleRules.takenBack(job);
    // A job that was made smaller for lack of slots will be again. Its failures must count, or it
    // would restart without a pause and without an end.
    return isRescaleOnTrial(state, job) && Slots.lack(state, job, old.spec().graph()) == null
        ? AttemptEnd.withReason(state, old, RescaleRules.TAKEN_BACK + reason, AttemptEnd.REPLACED)
        : null;
  }

  /** Returns whether the job goes back to its old parallelism unless all its operators open. */
  public static boolean isRescaleOnTrial(ClusterState state, JobState job) {
    return state.hasLevel(RuleLevel.COMMITTED_CUTS) && job.scale().unproven();
  }

  /** Applies the consequences of an aborted checkpoint, if it is the cut of a change. */
  public static ClusterState aborted(
      ClusterState state, JobId id, CheckpointState cut, AbortCause cause) {
    JobChange change = JobChange.cutBy(state, state.existing(id), cut.kind());
    if (change instanceof PendingRescale rescale) {
      return RescaleSteps.cutAborted(state, rescale, cut, cause);
    }
    return change instanceof PendingStop stop
        ? StopRules.cutAborted(state, stop, cut, cause)
        : state;
  }

  /** Applies the consequences of the end of the job's attempt for another reason than a cut. */
  public static ClusterState attemptEnded(ClusterState state, JobId id) {
    for (JobChange change : JobChange.requested(state, state.existing(id))) {
      if (change instanceof PendingRescale rescale) {
        return RescaleSteps.attemptEnded(state, rescale);
      }
    }
    return state;
  }

  /**
   * Makes a SALVAGING job ready to restart without a further delay, if all the checkpoints that it
   * was waiting for have ended. Only now does its attempt count as ended for the changes.
   */
  public static ClusterState settleSalvage(ClusterState state, JobId id) {
    JobState job = state.existing(id);
    if (job.status() != JobStatus.SALVAGING || job.unfinishedProgress() > 0) {
      return state;
    }
    RestartBudget due = job.budget().dueAt(state.elapsedMillis());
    JobState restarting = job.withStatus(JobStatus.RESTARTING).withBudget(due);
    return JobRules.giveUpIfExhausted(attemptEnded(state.with(restarting), id), id);
  }

  /** Gives a change up if its slots are gone and it would keep the job from running or moving. */
  static ClusterState slotsChanged(ClusterState state, JobChange change) {
    if (change instanceof PendingRescale rescale) {
      return RescaleSteps.slotsChanged(state, rescale);
    }
    return change instanceof PendingUpgrade upgrade
        ? UpgradeRules.slotsChanged(state, upgrade)
        : state;
  }
}
