package io.cairn.coordinator.checkpoint.rules;

import io.cairn.coordinator.checkpoint.event.AgentEvent;
import io.cairn.coordinator.checkpoint.state.AgentState;
import io.cairn.coordinator.checkpoint.state.ClusterState;
import io.cairn.coordinator.checkpoint.state.Drain;

/**
 * The rules for draining an agent. An agent is a worker process that runs tasks. A draining agent
 * gets no new tasks, and its tasks are moved to other agents.
 *
 * <p>To move, a running job takes a RELOCATION checkpoint. The job's sources emit nothing after the
 * barrier, so no record is processed twice. When the checkpoint has completed, the job's attempt
 * ends. The next attempt restores the checkpoint on other agents; see {@link PendingDrain}.
 */
final class DrainRules {
  private DrainRules() {}

  static Verdict change(ClusterState state, AgentEvent.AgentDraining event) {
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
