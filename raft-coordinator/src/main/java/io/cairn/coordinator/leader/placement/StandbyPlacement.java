package io.cairn.coordinator.leader.placement;

import io.cairn.coordinator.leader.agents.TaskCopy;
import io.cairn.coordinator.leader.agents.TaskKey;
import io.cairn.coordinator.leader.plan.LeaderView;
import io.cairn.coordinator.state.graph.JobGraph;
import io.cairn.coordinator.state.model.AgentState;
import io.cairn.coordinator.state.model.JobState;
import io.cairn.coordinator.state.model.JobStatus;
import io.cairn.coordinator.state.model.Placement;
import io.cairn.coordinator.state.rules.slots.Slots;
import io.cairn.coordinator.state.value.AgentId;
import io.cairn.coordinator.state.value.JobId;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Chooses the standby of each operator chain, for all jobs that want standby copies. A standby is
 * an agent of the job's pool that keeps a copy of the chain's state and takes the chain over if the
 * chain's owner is lost. The owner is the agent that runs the chain. The standby is said to
 * <em>follow</em> the chain. This class has no side effects.
 *
 * <p>The choice is not written to the Raft log. An agent that already has a copy is preferred, so a
 * new leader arrives at the same choice from the heartbeats. In order of importance, a standby
 * should
 *
 * <ol>
 *   <li>be in another zone than the chain's owner,
 *   <li>have a copy already,
 *   <li>be the chain's standby already, and
 *   <li>run and follow few chains.
 * </ol>
 *
 * <p>A standby takes no slot. But an agent follows only as many chains of any one zone as it has
 * free slots, so that it can take them all over when that zone is lost.
 */
final class StandbyPlacement {
  private final LeaderView view;
  private final SortedMap<AgentId, Candidate> candidates = new TreeMap<>();

  /**
   * The searches that have found no standby, each as the owner and whether another zone was
   * required. The same search would also fail for the owner's other chains.
   */
  private final Set<Map.Entry<AgentId, Boolean>> fruitless = new HashSet<>();

  private static final class Candidate {
    private final AgentState agent;
    private final int free;

    /**
     * The number of chains that this agent follows, by failure domain. A failure domain is the zone
     * or the agent whose loss would make this agent take the chains over.
     */
    private final Map<Object, Integer> followed = new HashMap<>();

    private int load;

    private Candidate(AgentState agent, int used) {
      this.agent = agent;
      this.free = agent.slots() - used;
      this.load = used;
    }

    private boolean isElsewhere(AgentState owner) {
      return !agent.zoneOrHost().equals(owner.zoneOrHost());
    }

    /**
     * Returns the owner's failure domain. That is the owner's zone, unless this agent is in the
     * same zone. Losing the zone would then take this agent down too, so the domain is only the
     * owner.
     */
    private Object domainOf(AgentState owner) {
      return isElsewhere(owner) ? owner.zoneOrHost() : owner.id();
    }

    private boolean mayFollow(AgentState owner) {
      return !agent.id().equals(owner.id()) && followed.getOrDefault(domainOf(owner), 0) < free;
    }

    private AgentId follow(AgentState owner) {
      followed.merge(domainOf(owner), 1, Integer::sum);
      load++;
      return agent.id();
    }
  }

  /**
   * A chain that needs a standby.
   *
   * @param known the agents that have a copy or were chosen before, the best candidate first
   */
  private record Chain(JobId job, TaskKey head, AgentState owner, List<AgentId> known) {}

  private StandbyPlacement(LeaderView view, String pool, Map<AgentId, Integer> used) {
    this.view = view;

    for (AgentState agent : view.state().agents().values()) {
      if (agent.mayHostMore() && agent.pool().equals(pool)) {
        candidates.put(agent.id(), new Candidate(agent, used.getOrDefault(agent.id(), 0)));
      }
    }
  }

  /**
   * Returns the standbys of each job that wants any, by the first task of each chain. A chain is
   * absent if no agent has room to be its standby. A job that is not running keeps its standbys,
   * because they are about to be used.
   *
   * @param before the result of the previous call
   */
  static Map<JobId, Map<TaskKey, AgentId>> choose(
      LeaderView view, Map<JobId, Map<TaskKey, AgentId>> before) {
    Map<JobId, Map<TaskKey, AgentId>> chosen = new TreeMap<>();
    Map<String, List<Chain>> chains = new TreeMap<>();
    for (JobState job : view.state().jobs().values()) {
      if (job.policy().hasStandbys() && !job.status().isEnded()) {
        Map<TaskKey, AgentId> earlier = new HashMap<>(before.getOrDefault(job.id(), Map.of()));
        earlier.values().removeIf(id -> isOutsideItsPool(job, view.state().agent(id)));
        boolean runs = job.status() == JobStatus.RUNNING;
        chosen.put(job.id(), runs ? new HashMap<>() : earlier);
        if (runs) {
          addChains(
              view, job, earlier, chains.computeIfAbsent(job.pool(), pool -> new ArrayList<>()));
        }
      }
    }
    if (!chains.isEmpty()) {
      Map<AgentId, Integer> used = Slots.used(view.state());
      chains.forEach(
          (pool, ofPool) -> new StandbyPlacement(view, pool, used).assign(ofPool, chosen));
    }
    return chosen;
  }

  private static boolean isOutsideItsPool(JobState job, @Nullable AgentState agent) {
    return agent != null && !agent.serves(job);
  }

  private static void addChains(
      LeaderView view, JobState job, Map<TaskKey, AgentId> earlier, List<Chain> chains) {
    Map<TaskKey, Set<AgentId>> holders = new HashMap<>();
    for (AgentState agent : view.state().agents().values()) {
      for (TaskKey task : view.copies(agent.id(), job.id()).keySet()) {
        holders.computeIfAbsent(task, absent -> new TreeSet<>()).add(agent.id());
      }
    }
    JobGraph graph = job.spec().graph();
    List<Placement> running = Slots.of(job);
    StateLocations.chainsOf(graph, Slots.chains(view.state(), graph))
        .forEach(
            (head, tasks) -> {
              AgentId last = earlier.get(tasks.get(0));
              Set<AgentId> known = new LinkedHashSet<>();
              if (last != null) {
                known.add(last);
              }
              tasks.forEach(task -> known.addAll(holders.getOrDefault(task, Set.of())));
              List<AgentId> ranked = new ArrayList<>(known);
              ranked.sort(
                  Comparator.comparing((AgentId agent) -> !hasCopy(view, job.id(), agent, tasks))
                      .thenComparing(agent -> !agent.equals(last))
                      .thenComparingLong(agent -> -newestCopy(view, job.id(), agent, tasks)));
              AgentState owner = view.state().agent(running.get(head).agent());
              if (owner != null) {
                chains.add(new Chain(job.id(), tasks.get(0), owner, ranked));
              }
            });
  }

  /**
   * Returns whether the agent has a copy of the chain that was complete once. That includes a copy
   * that a restarted agent has found on its disk, and has not compared with a checkpoint yet.
   */
  private static boolean hasCopy(LeaderView view, JobId job, AgentId agent, List<TaskKey> tasks) {
    Map<TaskKey, TaskCopy> copies = view.copies(agent, job);
    return tasks.stream()
        .map(copies::get)
        .anyMatch(
            copy -> copy != null && (!copy.checkpoint().isNone() || copy.missingBytes() == 0));
  }

  /** Returns the highest checkpoint id among the agent's copies of the given tasks, or 0. */
  private static long newestCopy(LeaderView view, JobId job, AgentId agent, List<TaskKey> tasks) {
    Map<TaskKey, TaskCopy> copies = view.copies(agent, job);
    long newest = 0;
    for (TaskKey task : tasks) {
      TaskCopy copy = copies.get(task);
      newest = Math.max(newest, copy == null ? 0 : copy.checkpoint().value());
    }
    return newest;
  }

  /**
   * Assigns the standbys. Chains that can use one of their known agents come first, so that other
   * chains do not use up the room on those agents.
   */
  private void assign(List<Chain> chains, Map<JobId, Map<TaskKey, AgentId>> chosen) {
    Set<String> zones = new HashSet<>();
    candidates.values().forEach(candidate -> zones.add(candidate.agent.zoneOrHost()));
    List<Chain> open = new ArrayList<>();
    for (Chain chain : chains) {
      Candidate standby = known(chain, !zones.equals(Set.of(chain.owner().zoneOrHost())));
      if (standby == null) {
        open.add(chain);
      } else {
        note(chosen, chain, standby);
      }
    }
    for (Chain chain : open) {
      Candidate standby = leastLoaded(chain, true);
      standby = standby != null ? standby : known(chain, false);
      standby = standby != null ? standby : leastLoaded(chain, false);
      if (standby != null) {
        note(chosen, chain, standby);
      }
    }
  }

  private static void note(
      Map<JobId, Map<TaskKey, AgentId>> chosen, Chain chain, Candidate standby) {
    chosen
        .computeIfAbsent(chain.job(), job -> new HashMap<>())
        .put(chain.head(), standby.follow(chain.owner()));
  }

  private @Nullable Candidate known(Chain chain, boolean elsewhere) {
    for (AgentId agent : chain.known()) {
      Candidate candidate = candidates.get(agent);
      if (candidate != null
          && fits(candidate, chain.owner(), elsewhere)
          && suits(candidate, chain)) {
        return candidate;
      }
    }
    return null;
  }

  private @Nullable Candidate leastLoaded(Chain chain, boolean elsewhere) {
    AgentState owner = chain.owner();
    Map.Entry<AgentId, Boolean> search = Map.entry(owner.id(), elsewhere);
    if (fruitless.contains(search)) {
      return null;
    }
    Candidate best = null;
    boolean anyFits = false;
    for (Candidate candidate : candidates.values()) {
      if ((best == null || candidate.load < best.load)
          && fits(candidate, owner, elsewhere)
          && view.isPresent(candidate.agent)) {
        anyFits = true;
        best = suits(candidate, chain) ? candidate : best;
      }
    }
    if (!anyFits) {
      fruitless.add(search);
    }
    return best;
  }

  private boolean suits(Candidate candidate, Chain chain) {
    return view.diagnosis().suitsStandbys(candidate.agent, chain.job());
  }

  private static boolean fits(Candidate candidate, AgentState owner, boolean elsewhere) {
    return (!elsewhere || candidate.isElsewhere(owner)) && candidate.mayFollow(owner);
  }
}
