package io.cairn.coordinator.leader;

import io.cairn.coordinator.checkpoint.event.Event;
import io.cairn.coordinator.checkpoint.rules.UpgradeSteps;
import io.cairn.coordinator.checkpoint.state.CheckpointKind;
import io.cairn.coordinator.checkpoint.state.JobState;
import io.cairn.coordinator.checkpoint.state.JobStatus;
import io.cairn.coordinator.checkpoint.state.Upgrade;
import io.cairn.coordinator.checkpoint.state.UpgradeStatus;

/**
 * Plans the leader's part in the upgrade of a job. The leader requests the cut, which is the old
 * version's last checkpoint, and later the first checkpoint of the new version. It also reports a
 * step that takes too long. The state machine takes all other steps by itself.
 */
final class UpgradeDuties {
  private UpgradeDuties() {}

  static void plan(Plan.Builder plan, JobState job) {
    if (job.versions().inProgress() != null
        && plan.isDue(UpgradeSteps.deadlineElapsedMillis(plan.view().state(), job))) {
      plan.offer(
          new Action.Propose(
              ActionKey.of(ActionKey.Kind.ABORT, job.id()), new Event.UpgradeOverdue(job.id())));
    }
  }

  /**
   * Requests the checkpoint that the upgrade of a running job needs.
   *
   * @return whether the upgrade suspends the job's other checkpoints
   */
  static boolean requestCheckpoint(Plan.Builder plan, JobState job) {
    Upgrade upgrade = job.versions().inProgress();
    if (upgrade == null || job.status() != JobStatus.RUNNING) {
      return false;
    }
    if (upgrade.status() == UpgradeStatus.PREPARING) {
      if (!isPrepared(plan.view(), job, upgrade)) {
        return false;
      }
      if (job.unfinished().isEmpty()) {
        CheckpointDuties.request(plan, job, CheckpointKind.UPGRADE, 0);
      }
    } else if (upgrade.status() == UpgradeStatus.STARTING && job.unfinishedProgress() == 0) {
      long due = upgrade.runningElapsedMillis() + Upgrade.TRIAL_MILLIS;
      CheckpointDuties.request(plan, job, CheckpointKind.PERIODIC, due);
    }
    return true;
  }

  /**
   * Returns whether the agents that will run the new version have its jars and its state. An agent
   * that does not report the jars delays the cut, but does not prevent it.
   */
  private static boolean isPrepared(LeaderView view, JobState job, Upgrade upgrade) {
    if (!Move.needsPreparation(view.state(), job)) {
      return true;
    }
    Move move = view.preparations().moves().get(job.id());
    if (move == null || !move.ready()) {
      return false;
    }
    return view.elapsedMillis() - upgrade.sinceElapsedMillis() >= Move.STALLED_MILLIS
        || move.targets().stream().allMatch(agent -> view.fetched(agent, job.id()) == upgrade.id());
  }
}
