package io.cairn.coordinator.checkpoint.rules;

import io.cairn.coordinator.checkpoint.event.AgentEvent;
import io.cairn.coordinator.checkpoint.state.AgentState;
import io.cairn.coordinator.checkpoint.state.AttemptState;
import io.cairn.coordinator.checkpoint.state.ClusterState;
import io.cairn.coordinator.checkpoint.state.Drain;
import io.cairn.coordinator.checkpoint.state.JobState;
import io.cairn.coordinator.checkpoint.state.Placement;
import io.cairn.coordinator.protocol.CheckpointKind;
import java.util.HashSet;
import java.util.Set;

/**
 * The rules for draining an agent. An agent is a worker process that runs tasks. A draining agent
 * gets no new tasks, and its tasks are moved to other agents.
 *
 * <p>To move, a running job takes a RELOCATION checkpoint. The job's sources emit nothing after the
 * barrier, so no record is processed twice. When the checkpoint has completed, the job's * attempt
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

  /**
   * Returns whether the job is deploying or running, and has a task on a draining agent or outside
   * its pool, or was asked to move, or has already begun to move.
   */
  static boolean isToMove(ClusterState state, JobState job) {
    AttemptState attempt = job.attempt();
    if (attempt == null || !attempt.status().isLive()) {
      return false;
    }
    if (attempt.relocating() || !attempt.destination().isEmpty()) {
      return true;
    }
    Set<Placement> toLeave = new HashSet<>();
    for (AgentState agent : state.agents().values()) {
      if (agent.isDraining() || !agent.serves(job)) {
        toLeave.add(new Placement(agent.id(), agent.incarnation()));
      }
    }
    return !toLeave.isEmpty() && attempt.placement().stream().anyMatch(toLeave::contains);
  }

  /**
   * Marks the attempt as relocating if the requested checkpoint is a RELOCATION. Its sources then
   * stop.
   */
  static JobState requested(JobState job, CheckpointKind kind) {
    AttemptState attempt = job.attempt();
    return kind == CheckpointKind.RELOCATION && attempt != null
        ? job.withAttempt(attempt.withRelocating(true))
        : job;
  }
}
