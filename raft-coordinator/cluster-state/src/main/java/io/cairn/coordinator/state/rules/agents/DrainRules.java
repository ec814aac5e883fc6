package io.cairn.coordinator.state.rules.agents;

import io.cairn.coordinator.state.event.AgentEvent;
import io.cairn.coordinator.state.model.AgentState;
import io.cairn.coordinator.state.model.ClusterState;
import io.cairn.coordinator.state.model.Drain;
import io.cairn.coordinator.state.model.PendingDrain;
import io.cairn.coordinator.state.rules.Verdict;

/**
 * The rules for draining an agent. An agent is a worker process that runs tasks. A draining agent
 * gets no new tasks, and its tasks are moved to other agents.
 *
 * <p>To move, a running job takes a RELOCATION checkpoint. The job's sources emit nothing after the
 * barrier, so no record is processed twice. When the checkpoint has completed, the job's attempt
 * ends. The next attempt restores the checkpoint on other agents; see {@link PendingDrain}.
 */
public final class DrainRules {
  private DrainRules() {}

  public static Verdict change(ClusterState state, AgentEvent.AgentDraining event) {
    AgentState agent = state.agent(event.agent());
    if (agent == null) {
      return Verdict.notFound(state, "no agent " + event.agent());
    }
    if (event.draining() && event.who().isEmpty()) {
      return Verdict.invalid(state, "who wants it is empty");
    }
    if (event.draining() == (agent.drain() != null)) {
      return Verdict.accepted(state);
    }
    Drain drain = event.draining() ? new Drain(event.who(), event.wallMillis()) : null;
    return Verdict.accepted(state.withAgent(agent.withDrain(drain)));
  }
}
