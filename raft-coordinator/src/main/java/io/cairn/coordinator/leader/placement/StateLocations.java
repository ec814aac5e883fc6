package io.cairn.coordinator.leader.placement;

import io.cairn.coordinator.leader.agents.AgentLiveness;
import io.cairn.coordinator.leader.agents.TaskKey;
import io.cairn.coordinator.leader.plan.LeaderView;
import io.cairn.coordinator.leader.plan.NewestSnapshots;
import io.cairn.coordinator.state.graph.JobGraph;
import io.cairn.coordinator.state.graph.OperatorChains;
import io.cairn.coordinator.state.model.AgentState;
import io.cairn.coordinator.state.model.AttemptState;
import io.cairn.coordinator.state.model.JobState;
import io.cairn.coordinator.state.model.Placement;
import io.cairn.coordinator.state.rules.slots.Slots;
import io.cairn.coordinator.state.value.AgentId;
import io.cairn.coordinator.state.value.Incarnation;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Finds the agent whose disk has most of the state that an operator chain needs. This class has no
 * side effects.
 *
 * <p>The answer only saves downloads. It rests on heartbeats and on the last placement, and may be
 * wrong without harm, because an agent downloads whatever it turns out to lack.
 */
final class StateLocations {
  /**
   * The reasons to expect a task's state on an agent. The size of the state is multiplied by the
   * reason's weight when agents are compared.
   */
  private enum Source {
    /** The agent has reported the very snapshot that will be restored. */
    REPORTED(1.0),
    /** The agent's process has run the task. */
    OWNER(0.9),
    /** The agent is the task's standby, which means that it keeps a current copy of the state. */
    STANDBY(0.85),
    /** The agent has a copy, which may be outdated. */
    COPY(0.8),
    /**
     * The agent's process was restarted after running the task. The agent may have lost its disk.
     */
    FORMER_OWNER(0.4);

    private final double weight;

    Source(double weight) {
      this.weight = weight;
    }
  }

  /**
   * The best agent for a chain.
   *
   * @param bytes the size of all state that the chain needs
   * @param reported whether the agent has reported a snapshot that the chain needs
   * @param stays whether the agent has run a task from which the chain takes its state
   */
  record Location(AgentId agent, long bytes, boolean reported, boolean stays) {}

  private record Holding(Source source, double bytes) {}

  private final NewestSnapshots snapshots;
  private final Map<TaskKey, Map<AgentId, Holding>> holdings = new HashMap<>();

  /** Collects what the given agents have of the job's newest completed checkpoint. */
  StateLocations(LeaderView view, JobState job, List<AgentState> agents) {
    this.snapshots = new NewestSnapshots(job);
    List<TaskKey> tasks = TaskKey.allOf(snapshots.graph());
    Map<AgentId, Incarnation> incarnations = new HashMap<>();
    Map<TaskKey, AgentId> standbys = standbys(view, job);
    for (AgentState agent : agents) {
      incarnations.put(agent.id(), agent.incarnation());
      AgentLiveness.Reported reported = view.seen(agent).reported();
      for (int task : reported.kept().tasks(job.id(), job.newestCompleted())) {
        if (task >= 0 && task < tasks.size()) {
          add(tasks.get(task), agent.id(), Source.REPORTED, 0);
        }
      }
      reported
          .copiesOf(job.id())
          .forEach(
              (task, copy) -> {
                Source source =
                    agent.id().equals(standbys.get(task)) ? Source.STANDBY : Source.COPY;
                add(task, agent.id(), source, copy.missingBytes());
              });
    }
    AttemptState attempt = job.attempt();
    if (attempt != null) {
      List<TaskKey> ran = TaskKey.allOf(job.graphOf(attempt.number()));
      for (int task = 0; task < Math.min(ran.size(), attempt.placement().size()); task++) {
        Placement place = attempt.placement().get(task);
        Incarnation now = incarnations.get(place.agent());
        if (now != null) {
          boolean same = now.equals(place.incarnation());
          add(ran.get(task), place.agent(), same ? Source.OWNER : Source.FORMER_OWNER, 0);
        }
      }
    }
  }

  /** Returns the standby of each task that has one. */
  private static Map<TaskKey, AgentId> standbys(LeaderView view, JobState job) {
    Map<TaskKey, AgentId> ofChains = view.preparations().standbysOf(job.id());
    Map<TaskKey, AgentId> ofTasks = new HashMap<>();
    JobGraph graph = job.spec().graph();
    for (List<TaskKey> chain : chainsOf(graph, Slots.chains(view.state(), graph)).values()) {
      AgentId standby = ofChains.get(chain.get(0));
      if (standby != null) {
        chain.forEach(task -> ofTasks.put(task, standby));
      }
    }
    return ofTasks;
  }

  private void add(TaskKey task, AgentId agent, Source source, long missingBytes) {
    // One byte is added so that an agent with an empty state still beats an agent with nothing.
    double bytes = source.weight * (Math.max(0, snapshots.bytes(task) - missingBytes) + 1);
    holdings
        .computeIfAbsent(task, absent -> new TreeMap<>())
        .merge(agent, new Holding(source, bytes), (a, b) -> a.bytes() >= b.bytes() ? a : b);
  }

  /** Returns the best agent for a chain of these tasks, or null if no agent has anything. */
  @Nullable Location of(List<TaskKey> chain) {
    long needed = 0;
    Map<AgentId, Double> had = new TreeMap<>();
    Map<AgentId, Set<Source>> sources = new HashMap<>();
    for (TaskKey task : chain) {
      for (TaskKey old : task.builtFrom(snapshots.graph())) {
        needed += snapshots.bytes(old);
        holdings
            .getOrDefault(old, Map.of())
            .forEach(
                (agent, holding) -> {
                  had.merge(agent, holding.bytes(), Double::sum);
                  sources.computeIfAbsent(agent, absent -> new HashSet<>()).add(holding.source());
                });
      }
    }
    if (had.isEmpty()) {
      return null;
    }
    AgentId best = Collections.max(had.entrySet(), Map.Entry.comparingByValue()).getKey();
    Set<Source> from = sources.getOrDefault(best, Set.of());
    return new Location(
        best,
        needed,
        from.contains(Source.REPORTED),
        !Set.of(Source.COPY, Source.STANDBY).containsAll(from));
  }

  /** Returns the tasks of each chain of a graph, by the number of the chain's first task. */
  static SortedMap<Integer, List<TaskKey>> chainsOf(JobGraph graph, OperatorChains chains) {
    SortedMap<Integer, List<TaskKey>> all = new TreeMap<>();
    List<TaskKey> tasks = TaskKey.allOf(graph);
    for (int task = 0; task < tasks.size(); task++) {
      all.computeIfAbsent(chains.headOf(task), head -> new ArrayList<>()).add(tasks.get(task));
    }
    return all;
  }
}
