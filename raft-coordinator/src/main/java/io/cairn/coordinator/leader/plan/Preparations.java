package io.cairn.coordinator.leader.plan;

import io.cairn.coordinator.leader.agents.TaskKey;
import io.cairn.coordinator.state.model.ClusterState;
import io.cairn.coordinator.state.model.JobState;
import io.cairn.coordinator.state.value.AgentId;
import io.cairn.coordinator.state.value.JobId;
import java.util.Map;

/**
 * What the leader has prepared so that jobs can resume quickly on other agents. This class is
 * immutable.
 *
 * <p>A standby is an agent that keeps a copy of an operator chain's state, so that it can take the
 * chain over.
 *
 * @param informed whether the leader has had a heartbeat from every agent. Until then it does not
 *     know which agents have copies of state, and prepares nothing
 * @param standbys the standbys of each job, by the first task of each operator chain
 * @param moves the drains and rescales that are being prepared, or are ready
 * @param resumptions the attempts that take their first checkpoint early
 */
public record Preparations(
    boolean informed,
    Map<JobId, Map<TaskKey, AgentId>> standbys,
    Map<JobId, Move> moves,
    Map<JobId, Resumption> resumptions) {
  public static final Preparations NONE = new Preparations(false, Map.of(), Map.of(), Map.of());

  public Map<TaskKey, AgentId> standbysOf(JobId job) {
    return standbys.getOrDefault(job, Map.of());
  }

  /** Returns whether the job, which is to be drained or rescaled, may stop its sources now. */
  public boolean mayMove(ClusterState state, JobState job) {
    Move move = moves.get(job.id());
    return !Move.needsPreparation(state, job) || (move != null && move.ready());
  }
}
