package io.cairn.coordinator.leader.duties;

import io.cairn.coordinator.leader.placement.RestartPause;
import io.cairn.coordinator.leader.plan.Action;
import io.cairn.coordinator.leader.plan.ActionKey;
import io.cairn.coordinator.leader.plan.LeaderView;
import io.cairn.coordinator.leader.plan.Plan;
import io.cairn.coordinator.state.model.AgentState;
import io.cairn.coordinator.state.model.AgentStatus;
import io.cairn.coordinator.state.model.JobState;
import io.cairn.coordinator.state.model.JobStatus;

/**
 * Plans an empty log entry at least twice a second while any timeout or delay is running. Timeouts
 * and delays are measured by a clock in the replicated state, and only log entries advance that
 * clock. A new leader continues from the clock's last value. With these entries, a change of leader
 * therefore loses at most half a second of the time that had already passed.
 */
public final class TickDuty {
  static final long TICK_MILLIS = 500;

  private TickDuty() {}

  public static void plan(Plan.Builder plan) {
    if (!isCounting(plan.view())) {
      return;
    }
    long left = TICK_MILLIS - plan.view().sinceBatchMillis();
    if (left > 0) {
      plan.wakeIn(left);
    } else {
      plan.offer(new Action.Tick(ActionKey.of(ActionKey.Kind.TICK)));
    }
  }

  private static boolean isCounting(LeaderView view) {
    for (JobState job : view.state().jobs().values()) {
      boolean delayed =
          job.status() == JobStatus.RESTARTING
              && RestartPause.dueElapsedMillis(job) > view.state().elapsedMillis();
      if (delayed || job.versions().inProgress() != null || !job.unfinished().isEmpty()) {
        return true;
      }
    }
    for (AgentState agent : view.state().agents().values()) {
      if (agent.status() == AgentStatus.REGISTERED && !view.isHeard(agent)) {
        return true;
      }
    }
    return false;
  }
}
