package io.cairn.coordinator.leader.plan;

import io.cairn.coordinator.state.model.AgentState;
import io.cairn.coordinator.state.model.JobState;
import io.cairn.coordinator.state.rules.slots.Slots;
import io.cairn.coordinator.state.value.AgentId;
import java.util.Map;

/** Says whether a running job has somewhere to go. This class has no side effects. */
public final class Destinations {
  private Destinations() {}

  /** Returns whether the job fits on the agents that are neither drained nor excluded. */
  public static boolean hasRoomElsewhere(Plan.Builder plan, JobState job) {
    LeaderView view = plan.view();
    Map<AgentId, Integer> taken = view.takenExcept(job.id());
    long free = 0;
    for (AgentState agent : view.available(job)) {
      if (!agent.bars(job.id())) {
        free += Math.max(0, agent.slots() - taken.getOrDefault(agent.id(), 0));
      }
    }
    return Math.min(free, plan.shares().availableTo(job))
        >= Slots.needed(view.state(), job.spec().graph());
  }
}
