package io.cairn.coordinator.session;

import io.cairn.api.SinceLevel;
import io.cairn.coordinator.state.model.AgentState;
import io.cairn.coordinator.state.model.ClusterState;
import io.cairn.coordinator.state.model.JobChange;
import io.cairn.coordinator.state.model.JobState;
import io.cairn.coordinator.state.model.PendingDrain;
import io.cairn.coordinator.state.rules.slots.Slots;
import io.cairn.coordinator.state.value.AgentId;

/**
 * Decides how long an agent that has been told to stop should keep running. It stays while a job
 * can still move off it. It does not wait for slots that the other agents lack, because nothing
 * says that more slots will come. This class has no side effects.
 */
final class StoppingAgents {
  private StoppingAgents() {}

  /** Returns whether the log has yet to record that this agent is stopping. */
  static boolean isUnrecorded(ClusterState state, AgentId id) {
    AgentState agent = state.agent(id);
    return state.members().format() >= SinceLevel.STOPPING_AGENTS
        && agent != null
        && !agent.stopping();
  }

  /** Returns whether this agent, which has been told to stop, should keep running for now. */
  static boolean shouldStay(ClusterState state, AgentId id) {
    AgentState agent = state.agent(id);
    if (agent == null || !agent.stopping()) {
      return isUnrecorded(state, id);
    }
    return Slots.jobsOn(state, agent).stream().anyMatch(job -> canMove(state, job));
  }

  private static boolean canMove(ClusterState state, JobState job) {
    JobChange move = JobChange.nextMove(state, job);
    if (move instanceof PendingDrain && PendingDrain.isForbidden(state, job)) {
      return false;
    }
    // A move that has begun ends with a checkpoint, which saves work even if the slots are gone.
    return (move != null && move.phase() == JobChange.Phase.CUTTING)
        || Slots.lack(state, job, job.spec().graph()) == null
        || (move != null && Slots.lack(state, job, move.targetGraph()) == null);
  }
}
