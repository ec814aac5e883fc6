package io.cairn.coordinator.leader.agents;

import io.cairn.coordinator.protocol.value.CheckpointId;
import io.cairn.coordinator.state.member.Symptom;
import io.cairn.coordinator.state.model.Placement;
import io.cairn.coordinator.state.value.JobId;
import io.cairn.process.health.Reading;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * What one heartbeat says about its agent's health. This class is immutable.
 *
 * @param probes the results of its own probes
 * @param links its links that fail, by the process at their other end
 * @param uploadedBytes how far each of its uploads has got
 * @param exit its wish to exit, or null if it has none
 * @param unreachable the ids of the coordinators that it was asked to probe, and cannot reach
 */
public record AgentSigns(
    Map<Symptom, Reading> probes,
    Map<Placement, FailedLinks.Link> links,
    Map<Upload, Long> uploadedBytes,
    @Nullable Exit exit,
    Set<String> unreachable) {
  public static final AgentSigns NONE = of(Map.of());

  /** The upload of one task's snapshot. */
  public record Upload(JobId job, CheckpointId checkpoint, int task) {}

  /**
   * An agent's wish to exit, so that its supervisor starts a new process.
   *
   * @param job the job whose cancelled task does not end, or 0 if the agent is exhausted
   */
  public record Exit(String why, long forMillis, long job) {}

  /** Returns the signs of an agent that reports only its probes. */
  public static AgentSigns of(Map<Symptom, Reading> probes) {
    return new AgentSigns(probes, Map.of(), Map.of(), null, Set.of());
  }

  /** Returns the result of one probe, which is {@link Reading#UNKNOWN} if there is none. */
  public Reading probe(Symptom symptom) {
    return probes.getOrDefault(symptom, Reading.UNKNOWN);
  }
}
