package io.cairn.coordinator.leader.placement;

import io.cairn.api.SinceLevel;
import io.cairn.coordinator.leader.agents.TaskKey;
import io.cairn.coordinator.leader.plan.LeaderView;
import io.cairn.coordinator.leader.plan.NewestSnapshots;
import io.cairn.coordinator.state.graph.JobGraph;
import io.cairn.coordinator.state.graph.OperatorChains;
import io.cairn.coordinator.state.model.AgentState;
import io.cairn.coordinator.state.model.JobState;
import io.cairn.coordinator.state.model.Placement;
import io.cairn.coordinator.state.rules.attempts.HoldRules;
import io.cairn.coordinator.state.rules.slots.Slots;
import io.cairn.coordinator.state.value.AgentId;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * Chooses the <em>home</em> of each operator chain. The home is the agent on which the chain should
 * preferably run, because the chain's state is there. This class has no side effects.
 *
 * <p>After a failure and in a drain, a chain with a standby or with large state goes to its home
 * even if that loads the agents unevenly. A rescale and a restart that a user has requested spread
 * the load evenly instead. The exception is a job whose files are missing or damaged, because a
 * local copy of the state may then be the only copy.
 *
 * <p>The page docs/internals/words.md defines standbys and moves.
 */
public final class Homes {
  /** How strongly a chain is tied to its home. Stronger ties get their slots first. */
  enum Tie {
    /** The chain has large state, which is on the agent that last ran the chain. */
    STAYS,
    /** The agent was prepared for the chain, as its standby or as the target of a move. */
    PREPARED,
    /** The chain goes to the agent only if that does not exceed the agent's fair share. */
    LOOSE
  }

  /** A chain's preferred agent. */
  public record Home(AgentId agent, Tie tie) {}

  private Homes() {}

  /**
   * Returns the homes of the job's chains, by the number of each chain's first task. A chain
   * without a preference is absent.
   *
   * @param graph the graph that is to be deployed
   * @param agents the agents that may get tasks
   * @param even whether an even load matters more than avoiding downloads
   */
  public static Map<Integer, Home> of(
      LeaderView view, JobState job, JobGraph graph, List<AgentState> agents, boolean even) {
    StateLocations locations = new StateLocations(view, job, agents);
    Set<AgentId> usable = new HashSet<>();
    agents.forEach(agent -> usable.add(agent.id()));
    boolean lost = HoldRules.needsCopy(view.state(), job);
    boolean standbys = job.policy().hasStandbys();
    // Below this format level, each task counts as a chain of its own. A home could then separate a
    // task from the tasks that it is chained to.
    boolean chained = view.state().members().format() >= SinceLevel.CHAIN_SLOTS;
    Map<TaskKey, AgentId> assigned = view.preparations().standbysOf(job.id());
    Map<Integer, Home> homes = new TreeMap<>();
    StateLocations.chainsOf(graph, Slots.chains(view.state(), graph))
        .forEach(
            (head, tasks) -> {
              StateLocations.Location at = locations.of(tasks);
              AgentId standby = assigned.get(tasks.get(0));
              if (at == null) {
                // A standby has no copy of a small state, but it has the job's jar.
                if (standby != null && usable.contains(standby)) {
                  homes.put(head, new Home(standby, even ? Tie.LOOSE : Tie.PREPARED));
                }
                return;
              }
              boolean matters = standbys || (chained && at.bytes() >= NewestSnapshots.LARGE_BYTES);
              if ((lost && at.reported()) || (matters && !even)) {
                homes.put(head, new Home(at.agent(), at.stays() ? Tie.STAYS : Tie.PREPARED));
              } else if (matters || at.reported()) {
                homes.put(head, new Home(at.agent(), Tie.LOOSE));
              }
            });
    return homes;
  }

  /** Returns the homes that put each chain where a move has planned it and has copied its state. */
  public static Map<Integer, Home> of(List<Placement> planned, OperatorChains chains) {
    Map<Integer, Home> homes = new TreeMap<>();
    for (int task = 0; task < planned.size(); task++) {
      if (chains.isHead(task)) {
        homes.put(task, new Home(planned.get(task).agent(), Tie.PREPARED));
      }
    }
    return homes;
  }
}
