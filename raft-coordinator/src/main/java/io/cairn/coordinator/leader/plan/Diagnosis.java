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
import java.util.Set;
import java.util.function.Function;

/**
 * The leader's judgement of its agents, and what follows from it for the placement of tasks.
 *
 * @param acts whether the leader may exclude agents
 * @param findings the findings, by agent
 * @param links the links that fail
 * @param healthyMillis for each agent, how long this leader has seen all its probes pass
 * @param stuck the tasks that are stuck in their job's code, by job and task number
 * @param troubled the agents of which some probe is in trouble, however briefly
 * @param exits for each process that wishes to exit, why it must wait, or else an empty string
 * @param restarting the agents whose new process is expected soon, and is worth waiting for
 * @param drainedMillis when this leader first saw each drain, by the clock in the replicated state
 * @param fallbacks the jobs that could go back to a sick agent
 */
public record Diagnosis(
    boolean acts,
    Map<AgentId, List<Finding>> findings,
    List<Evidence.Link> links,
    Map<AgentId, Long> healthyMillis,
    Map<JobId, Map<Integer, TaskCounters>> stuck,
    Set<AgentId> troubled,
    Map<Placement, String> exits,
    Set<AgentId> restarting,
    Map<AgentId, Long> drainedMillis,
    Map<JobId, Fallback> fallbacks) {
  public static final Diagnosis NONE =
      new Diagnosis(
          true, Map.of(), List.of(), Map.of(), Map.of(), Set.of(), Map.of(), Set.of(), Map.of(),
          Map.of());

  /** A sick agent on which a job completes checkpoints, and the agents on which it has not. */
  public record Fallback(AgentId agent, Set<AgentId> futile) {}

  /**
   * How well an agent suits a job. The best comes first. Placement, standbys, drains and evictions
   * all use this ranking.
   */
  enum Standing {
    HEALTHY,
    FULL,
    DOUBTFUL,
    /** It is excluded, but only on suspicion, or its probes pass again. */
    SUSPECTED,
    /** It has measured a fault of its own. */
    FAULTY
  }

  /** Returns whether this process may exit by its own choice now. */
  public boolean mayExit(Placement process) {
    return "".equals(exits.get(process));
  }

  public List<Finding> of(AgentState agent) {
    return findings.getOrDefault(agent.id(), List.of());
  }

  /** Returns whether the job has got no further on this agent than on the sick one that it left. */
  public boolean isFutile(AgentId agent, JobId job) {
    Fallback fallback = fallbacks.get(job);
    return fallback != null && fallback.futile().contains(agent);
  }

  /** Returns whether the job should go back to this sick agent, because leaving has not helped. */
  boolean isFallback(AgentId agent, JobId job) {
    Fallback fallback = fallbacks.get(job);
    return fallback != null && fallback.agent().equals(agent) && !fallback.futile().isEmpty();
  }

  Standing standing(AgentState agent, JobId job) {
    if (isFallback(agent.id(), job)) {
      return Standing.DOUBTFUL;
    }
    Standing standing =
        agent.bars(job) || isFutile(agent.id(), job) ? Standing.SUSPECTED : Standing.HEALTHY;
    Exclusion exclusion = agent.exclusion(Exclusion.ALL_JOBS);
    if (exclusion != null
        && exclusion.isActive()
        && exclusion.symptom().isProbed()
        && !healthyMillis.containsKey(agent.id())) {
      return Standing.FAULTY;
    }
    for (Finding finding : of(agent)) {
      Standing own = standing(finding, job);
      standing = own.compareTo(standing) > 0 ? own : standing;
    }
    return standing;
  }

  private Standing standing(Finding finding, JobId job) {
    if (finding.symptom() == Symptom.SPACE) {
      return Standing.FULL;
    }
    if ((!acts && finding.symptom() != Symptom.LINKS)
        || (finding.job() != Exclusion.ALL_JOBS && finding.job() != job.value())) {
      return Standing.HEALTHY;
    }
    if (finding.isFault()) {
      return Standing.FAULTY;
    }
    // A trouble that no peer lacks is no reason to leave the agent that has the job's state.
    return finding.grade() == Finding.Grade.SHARED
            || (finding.symptom().isProbed() && finding.better().isEmpty())
        ? Standing.HEALTHY
        : Standing.DOUBTFUL;
  }

  /** Returns whether an agent may keep a job's copies. A mere doubt does not make it drop them. */
  public boolean suitsStandbys(AgentState agent, JobId job) {
    return standing(agent, job).compareTo(Standing.SUSPECTED) < 0
        && of(agent).stream().noneMatch(finding -> finding.symptom() == Symptom.SPACE);
  }

  /**
   * Places a job on the healthiest agents that have room for it. A job that fits nowhere else may
   * use even excluded agents. Among agents of the same rank, it avoids those that surely fail.
   *
   * @param avoided further agents that it avoids in the same way
   * @param placement places the job on the given agents, if it fits there
   */
  public Optional<List<Placement>> place(
      JobId job,
      List<AgentState> agents,
      Set<AgentId> avoided,
      Function<List<AgentState>, Optional<List<Placement>>> placement) {
    int tried = -1;
    for (Standing worst : Standing.values()) {
      List<AgentState> usable =
          agents.stream().filter(agent -> standing(agent, job).compareTo(worst) <= 0).toList();
      if (usable.size() == tried) {
        continue;
      }
      List<AgentState> safe =
          usable.stream().filter(one -> !avoided.contains(one.id()) && !surelyFails(one)).toList();
      Optional<List<Placement>> found =
          placement
              .apply(safe)
              .or(() -> safe.size() < usable.size() ? placement.apply(usable) : Optional.empty());
      if (found.isPresent()) {
        return found;
      }
      tried = usable.size();
    }
    return Optional.empty();
  }

  /** A job may get past a sick disk or store, but not past a dead link or a lack of resources. */
  boolean surelyFails(AgentState agent) {
    return of(agent).stream()
        .map(Finding::symptom)
        .anyMatch(symptom -> symptom == Symptom.LINKS || (acts && symptom == Symptom.RESOURCES));
  }
}
