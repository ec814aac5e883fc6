package io.cairn.coordinator.leader.duties;

import io.cairn.coordinator.leader.placement.Preparer;
import io.cairn.coordinator.leader.plan.Action;
import io.cairn.coordinator.leader.plan.ActionKey;
import io.cairn.coordinator.leader.plan.Destinations;
import io.cairn.coordinator.leader.plan.LeaderView;
import io.cairn.coordinator.leader.plan.Move;
import io.cairn.coordinator.leader.plan.Plan;
import io.cairn.coordinator.protocol.CheckpointKind;
import io.cairn.coordinator.protocol.CheckpointState;
import io.cairn.coordinator.state.event.VersionEvent;
import io.cairn.coordinator.state.model.JobChange;
import io.cairn.coordinator.state.model.JobState;
import io.cairn.coordinator.state.model.PendingDrain;
import io.cairn.coordinator.state.model.PendingStop;
import io.cairn.coordinator.state.model.PendingUpgrade;
import io.cairn.coordinator.state.model.Upgrade;
import io.cairn.coordinator.state.rules.changes.ChangeRules;
import io.cairn.coordinator.state.rules.changes.UpgradeCut;
import io.cairn.coordinator.state.rules.changes.UpgradeSteps;

/**
 * Plans the leader's part in the pending changes of a job. The leader requests the cut of a {@link
 * JobChange} and the first checkpoint of a new version, and it reports a step that takes too long.
 * The state machine takes all other steps by itself.
 *
 * <p>A cut is requested only when no other checkpoint is in progress, because the end of the
 * attempt would abort that checkpoint. A job with large state also waits until its next agents have
 * copied the state; see {@link Move}. Until then, the job runs normally.
 */
public final class ChangeDuties {
  private ChangeDuties() {}

  public static void plan(Plan.Builder plan, JobState job) {
    if (plan.isDue(ChangeRules.deadlineElapsedMillis(plan.view().state(), job))) {
      plan.offer(
          new Action.Propose(
              ActionKey.of(ActionKey.Kind.ABORT, job.id()),
              new VersionEvent.ChangeOverdue(job.id())));
    }
  }

  /**
   * Requests the checkpoint that the first pending change of a running job needs.
   *
   * @return whether a change suspends the job's periodic checkpoints
   */
  static boolean requestCut(Plan.Builder plan, JobState job) {
    if (JobChange.committing(plan.view().state(), job) != null) {
      return true;
    }
    for (JobChange change : JobChange.pending(plan.view().state(), job)) {
      if (change instanceof PendingStop pending) {
        // A job that waits to try its stop again can be moved meanwhile.
        if (plan.isDue(pending.stop().notBeforeElapsedMillis())) {
          request(plan, change, 0);
          return true;
        }
      } else {
        return requestForMove(plan, change);
      }
    }
    return false;
  }

  private static boolean requestForMove(Plan.Builder plan, JobChange change) {
    JobState job = change.job();
    if (change instanceof PendingUpgrade pending && change.phase() == JobChange.Phase.SWITCHED) {
      if (job.unfinishedProgress() == 0) {
        long due = UpgradeSteps.firstCheckpointElapsedMillis(job, pending.upgrade());
        CheckpointDuties.request(plan, job, CheckpointKind.PERIODIC, due);
      }
      return true;
    }
    if (job.versions().returning() != null) {
      return true; // A return to a cut takes no checkpoint of the version that it leaves.
    }
    plan.wakeIn(Preparer.RENEW_MILLIS); // the progress of the copies is not an event in the log
    if (change.phase() == JobChange.Phase.REQUESTED
        && (awaitsSavepoint(change) || !isPrepared(plan, change))) {
      return false;
    }
    if (change instanceof PendingDrain) {
      request(plan, change, relocationDueMillis(job));
    } else if (change.phase() == JobChange.Phase.REQUESTED) {
      request(plan, change, 0);
    }
    return true;
  }

  private static void request(Plan.Builder plan, JobChange change, long dueMillis) {
    if (change.job().unfinished().isEmpty()) {
      CheckpointDuties.request(plan, change.job(), change.checkpointKind(), dueMillis);
    }
  }

  /**
   * Returns whether the job takes periodic checkpoints while its cut waits for a savepoint. A large
   * savepoint takes many minutes, in which the job would otherwise commit no output.
   */
  private static boolean awaitsSavepoint(JobChange change) {
    return change.job().unfinished().stream().anyMatch(open -> !open.kind().isProgress())
        && change.forbids(CheckpointKind.PERIODIC) == null;
  }

  /** Returns whether the sources may stop for a move now. */
  private static boolean isPrepared(Plan.Builder plan, JobChange change) {
    LeaderView view = plan.view();
    JobState job = change.job();
    if (!view.preparations().mayMove(view.state(), job)) {
      return false;
    }
    if (change instanceof PendingUpgrade pending) {
      return hasJars(view, pending)
          && !UpgradeCut.awaitsSink(view.state(), job, pending.upgrade(), view.elapsedMillis());
    }
    // The request for a relocation cannot be undone, so the job must fit on the other agents.
    return !(change instanceof PendingDrain)
        || (!PendingDrain.isForbidden(view.state(), job)
            && Destinations.hasRoomElsewhere(plan, job));
  }

  /**
   * Returns whether the agents that will run the new version have its jars. An agent that does not
   * report them delays the cut, but does not prevent it.
   */
  private static boolean hasJars(LeaderView view, PendingUpgrade pending) {
    JobState job = pending.job();
    Upgrade upgrade = pending.upgrade();
    Move move = view.preparations().moves().get(job.id());
    return move == null
        || !Move.needsPreparation(view.state(), job)
        || view.elapsedMillis() - upgrade.sinceElapsedMillis() >= Move.STALLED_MILLIS
        || move.targets().stream().allMatch(agent -> view.fetched(agent, job.id()) == upgrade.id());
  }

  /** Returns when the RELOCATION checkpoint is due. An aborted one is retried after a pause. */
  private static long relocationDueMillis(JobState job) {
    CheckpointState last = job.checkpoint(job.lastCheckpoint());
    return last == null || last.kind() != CheckpointKind.RELOCATION || last.abort() == null
        ? 0
        : last.endedElapsedMillis() + CheckpointDuties.MIN_RETRY_MILLIS;
  }
}
