package io.cairn.coordinator.leader.duties;

import io.cairn.coordinator.leader.placement.RestartPause;
import io.cairn.coordinator.leader.plan.LeaderView;
import io.cairn.coordinator.leader.plan.Plan;
import io.cairn.coordinator.protocol.CheckpointState;
import io.cairn.coordinator.state.model.AgentState;
import io.cairn.coordinator.state.model.AgentStatus;
import io.cairn.coordinator.state.model.AttemptState;
import io.cairn.coordinator.state.model.ClusterState;
import io.cairn.coordinator.state.model.JobState;
import io.cairn.coordinator.state.model.Placement;
import io.cairn.coordinator.state.setting.SalvageWait;
import io.cairn.coordinator.state.value.RuleLevel;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Ends the salvage of a checkpoint whose attempt has failed. The job waits for the checkpoint's
 * remaining uploads for a limited time. It does not wait for a lost agent at all if it would be
 * back at work sooner on the other agents.
 */
public final class SalvageDuties {
  /**
   * A job gives up a checkpoint at once only if it has to repeat at most this much processing. A
   * job that catches up six times as fast as its input arrives repeats it within the longest wait.
   */
  public static final long CHEAP_REPLAY_MILLIS = 6 * SalvageWait.MAX_MILLIS;

  private SalvageDuties() {}

  /** Returns why the job should not wait for the uploads any longer, or null if it should. */
  static @Nullable String whyToGiveUp(Plan.Builder plan, JobState job, CheckpointState open) {
    if (plan.isDue(job.budget().notBeforeElapsedMillis())) {
      return "it was not salvaged in time";
    }
    LeaderView view = plan.view();
    return view.state().hasLevel(RuleLevel.SHORT_SALVAGE)
            && needsLostAgent(view.state(), job, open)
            && isCheapToRepeat(job, open)
            && plan.shares().missingToStart(job) == 0
        ? "it was not salvaged, because the job restarts sooner on the other agents"
        : null;
  }

  private static boolean needsLostAgent(ClusterState state, JobState job, CheckpointState open) {
    AttemptState attempt = job.attempt();
    List<Placement> places = attempt == null ? List.of() : attempt.placement();
    for (int task = 0; task < Math.min(places.size(), open.taskCount()); task++) {
      AgentState agent = state.agent(places.get(task).agent());
      if (!open.isAcked(task) && (agent == null || agent.status() == AgentStatus.LOST)) {
        return true;
      }
    }
    return false;
  }

  /** A job without a completed checkpoint may have a state of any size, and so it waits. */
  private static boolean isCheapToRepeat(JobState job, CheckpointState open) {
    CheckpointState newest = job.checkpoint(job.newestCompleted());
    return newest != null
        && !job.files().lacks(newest.segments())
        && newest.tally().stateBytes() < RestartPause.WORTH_WAITING_BYTES
        && open.requestedElapsedMillis() - newest.requestedElapsedMillis() <= CHEAP_REPLAY_MILLIS;
  }
}
