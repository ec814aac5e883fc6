package io.cairn.coordinator.leader.plan;

import io.cairn.coordinator.progress.TaskCounters;
import io.cairn.coordinator.sickness.Evidence;
import io.cairn.coordinator.sickness.Finding;
import io.cairn.coordinator.state.member.Exclusion;
import io.cairn.coordinator.state.member.Symptom;
import io.cairn.coordinator.state.model.AgentState;
import io.cairn.coordinator.state.model.Placement;
import io.cairn.coordinator.state.value.AgentId;
import io.cairn.coordinator.state.value.JobId;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/**
 * The leader's judgement of its agents, and what follows from it for the placement of tasks.
 *
 * @param acts whether the leader may exclude agents
 * @param findings the findings, by agent
 * @param links the links that fail
 * @param healthyMillis for each agent, how long this leader has seen all its probes pass
 * @param stuck the tasks that are stuck in their job's code, by job and task number
 */
public record Diagnosis(
    boolean acts,
    Map<AgentId, List<Finding>> findings,
    List<Evidence.Link> links,
    Map<AgentId, Long> healthyMillis,
    Map<JobId, Map<Integer, TaskCounters>> stuck) {
  public static final Diagnosis NONE = new Diagnosis(true, Map.of(), List.of(), Map.of(), Map.of());

  /** How well an agent suits a job. The best comes first. */
  enum Standing {
    HEALTHY,
    FULL,
    DOUBTFUL,
    BARRED_FOR_THE_JOB,
    EXCLUDED
  }

  public List<Finding> of(AgentState agent) {
    return findings.getOrDefault(agent.id(), List.of());
  }

  Standing standing(AgentState agent, JobId job) {
    if (agent.bars(job)) {
      return agent.isExcluded() ? Standing.EXCLUDED : Standing.BARRED_FOR_THE_JOB;
    }
    Standing standing = Standing.HEALTHY;
    for (Finding finding : of(agent)) {
      if (finding.symptom() == Symptom.SPACE) {
        standing = Standing.FULL;
      } else if (finding.grade() != Finding.Grade.SHARED
          && (acts || finding.symptom() == Symptom.LINKS)
          && (finding.job() == Exclusion.ALL_JOBS || finding.job() == job.value())) {
        return Standing.DOUBTFUL;
      }
    }
    return standing;
  }

  /** Returns whether an agent may keep copies. A mere doubt does not make it drop them. */
  public boolean suitsStandbys(AgentState agent) {
    return !agent.isExcluded()
        && of(agent).stream().noneMatch(finding -> finding.symptom() == Symptom.SPACE);
  }

  /**
   * Places a job on the healthiest agents that have room for it. A job that fits nowhere else may
   * use even excluded agents.
   *
   * @param placement places the job on the given agents, if it fits there
   */
  public Optional<List<Placement>> place(
      JobId job,
      List<AgentState> agents,
      Function<List<AgentState>, Optional<List<Placement>>> placement) {
    int tried = -1;
    for (Standing worst : Standing.values()) {
      List<AgentState> usable =
          agents.stream().filter(agent -> standing(agent, job).compareTo(worst) <= 0).toList();
      Optional<List<Placement>> found =
          usable.size() > tried ? placement.apply(usable) : Optional.empty();
      if (found.isPresent()) {
        return found;
      }
      tried = usable.size();
    }
    return Optional.empty();
  }
}
