package io.cairn.coordinator.leader.sickness;

import io.cairn.coordinator.leader.agents.AgentSigns;
import io.cairn.coordinator.leader.plan.LeaderView;
import io.cairn.coordinator.leader.plan.Suspects;
import io.cairn.coordinator.sickness.Judgement;
import io.cairn.coordinator.state.model.AgentKill;
import io.cairn.coordinator.state.model.AgentState;
import io.cairn.coordinator.state.model.AgentStatus;
import io.cairn.coordinator.state.model.JobState;
import io.cairn.coordinator.state.model.JobStatus;
import io.cairn.coordinator.state.model.Placement;
import io.cairn.coordinator.state.rules.slots.Slots;
import io.cairn.coordinator.state.value.AgentId;
import io.cairn.coordinator.state.value.JobId;
import io.cairn.coordinator.state.value.RuleLevel;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Decides which agents may exit by their own choice. One agent of a pool goes at a time. The next
 * waits until that one is back and the sound jobs run again, or until a bounded time has passed. An
 * agent whose last exits have not helped waits longer each time. Only the leader's thread may use
 * this class.
 */
final class ExitBudget {
  /** The longest wait for a pool to calm down. It doubles for each agent that has not come back. */
  static final long LONGEST_WAIT_MILLIS = 120_000;

  /** The pause before an agent's second exit. It doubles for each further one. */
  static final long PAUSE_MILLIS = 10_000;

  /** For how long a job may wait for an agent to exit, and then for it to come back. */
  static final long AWAITED_MILLIS = 30_000;

  private static final int MAX_DOUBLINGS = 6;

  /** The agents that may exit or have exited, until they are back. */
  private final Set<Placement> away = new LinkedHashSet<>();

  /** For each pool, when this leader last let an agent go. */
  private final Map<String, Long> grantedMillis = new HashMap<>();

  /** The agents that were gone when this term began. A former leader may have let them go. */
  private final Set<AgentId> inherited = new HashSet<>();

  private boolean begun;

  /** Returns {@link Diagnosis#exits}. */
  Map<Placement, String> update(LeaderView view, List<AgentState> present, boolean acts) {
    for (AgentState agent : view.state().agents().values()) {
      if (agent.stopping() || agent.status() == AgentStatus.LOST) {
        if (!begun) {
          inherited.add(agent.id());
        }
      } else {
        inherited.remove(agent.id());
      }
    }
    begun = true;
    away.removeIf(process -> isBack(view, process));
    Map<Placement, String> exits = new LinkedHashMap<>();
    for (AgentState agent : present) {
      AgentSigns.Exit wish = view.signs(agent).exit();
      if (wish == null) {
        continue;
      }
      Placement process = processOf(agent);
      if (away.contains(process)) {
        exits.put(process, "");
      } else if (view.nowMillis() >= view.leaseMillis() && isWorthIt(view, agent, wish, acts)) {
        String obstacle = obstacle(view, agent, wish);
        exits.put(process, obstacle);
        if (obstacle.isEmpty()) {
          away.add(process);
          grantedMillis.put(agent.pool(), view.nowMillis());
        }
      }
    }
    return exits;
  }

  /** Returns {@link Diagnosis#restarting}. */
  Set<AgentId> restarting(LeaderView view, List<AgentState> present) {
    Set<AgentId> restarting = new HashSet<>();
    for (AgentState agent : present) {
      AgentSigns.Exit wish = view.signs(agent).exit();
      if (wish != null
          && wish.job() <= 0
          && wish.forMillis() < Judgement.PATIENCE_MILLIS + AWAITED_MILLIS
          && isOfNoUse(view, agent)) {
        restarting.add(agent.id());
      }
    }
    for (Placement process : away) {
      AgentState agent = view.state().agent(process.agent());
      if (agent != null
          && view.nowMillis() - grantedMillis.getOrDefault(agent.pool(), 0L) < AWAITED_MILLIS) {
        restarting.add(agent.id());
      }
    }
    return restarting;
  }

  private static Placement processOf(AgentState agent) {
    return new Placement(agent.id(), agent.incarnation());
  }

  /** An agent that has withdrawn its wish is back too. */
  private static boolean isBack(LeaderView view, Placement process) {
    AgentState agent = view.state().agent(process.agent());
    return agent == null
        || (agent.status() == AgentStatus.REGISTERED
            && !agent.stopping()
            && view.isPresent(agent)
            && (!processOf(agent).equals(process) || view.signs(agent).exit() == null));
  }

  private static boolean isWorthIt(
      LeaderView view, AgentState agent, AgentSigns.Exit wish, boolean acts) {
    return wish.job() > 0
        || (acts && wish.forMillis() >= Judgement.PATIENCE_MILLIS && isOfNoUse(view, agent));
  }

  /** An agent that is only close to its limits goes on, as long as its jobs do. */
  private static boolean isOfNoUse(LeaderView view, AgentState agent) {
    List<JobState> jobs = Slots.jobsOn(view.state(), agent);
    return view.state().hasLevel(RuleLevel.CAREFUL_HEALING)
        && (jobs.isEmpty()
            || jobs.stream().anyMatch(Suspects::suffers)
            || suspects(view, processOf(agent)::equals).stream()
                .map(view.state()::job)
                .anyMatch(job -> job != null && Suspects.suffers(job)));
  }

  private String obstacle(LeaderView view, AgentState agent, AgentSigns.Exit wish) {
    long exits =
        view.troubles().killsIn(view.state()).stream()
            .map(recent -> recent.kill().process())
            .filter(old -> old.agent().equals(agent.id()) && !old.equals(processOf(agent)))
            .count();
    long dueMillis =
        (wish.job() > 0 ? 0 : Judgement.PATIENCE_MILLIS)
            + (exits == 0 ? 0 : PAUSE_MILLIS << Math.min(exits - 1, MAX_DOUBLINGS));
    if (wish.forMillis() < dueMillis) {
      return "its last restart has not helped";
    }
    List<AgentState> missing = missing(view, agent);
    long waited =
        Math.min(
            wish.forMillis() - dueMillis,
            view.nowMillis() - grantedMillis.getOrDefault(agent.pool(), 0L));
    long exited = grantedMillis.containsKey(agent.pool()) ? missing.size() : 0;
    if (waited >= LONGEST_WAIT_MILLIS << Math.min(Math.max(0, exited - 1), MAX_DOUBLINGS)) {
      return "";
    }
    if (!missing.isEmpty()) {
      return "agent " + missing.get(0).id() + " is not back yet";
    }
    if (wish.job() <= 0 && Slots.jobsOn(view.state(), agent).isEmpty()) {
      return ""; // This exit disturbs no job, and a waiting one may need the new process.
    }
    return soundJobThatWaits(view, agent)
        .map(job -> "the job " + job.spec().name() + " does not run again yet")
        .orElse("");
  }

  private List<AgentState> missing(LeaderView view, AgentState asking) {
    return view.state().agents().entries().values().stream()
        .filter(agent -> agent.pool().equals(asking.pool()) && !agent.id().equals(asking.id()))
        .filter(
            agent ->
                away.contains(processOf(agent))
                    || inherited.contains(agent.id())
                    || (agent.status() == AgentStatus.REGISTERED
                        && (agent.stopping() || !view.isPresent(agent))))
        .toList();
  }

  /**
   * Only an earlier exit, which a former leader may have granted, makes a job worth waiting for.
   */
  private Optional<JobState> soundJobThatWaits(LeaderView view, AgentState asking) {
    if (!grantedMillis.containsKey(asking.pool()) && view.nowMillis() >= LONGEST_WAIT_MILLIS) {
      return Optional.empty();
    }
    Set<JobId> blamed = suspects(view, process -> true);
    for (AgentState agent : view.state().agents().values()) {
      AgentSigns.Exit wish = view.signs(agent).exit();
      if (wish != null && wish.job() > 0) {
        blamed.add(new JobId(wish.job()));
      }
    }
    return view.state().jobs().entries().values().stream()
        .filter(job -> asking.serves(job) && !blamed.contains(job.id()))
        .filter(
            job ->
                job.status() == JobStatus.RESTARTING
                    || job.status() == JobStatus.SALVAGING
                    || job.status() == JobStatus.DEPLOYING)
        .findFirst();
  }

  private static Set<JobId> suspects(LeaderView view, Predicate<Placement> of) {
    return view.troubles().killsIn(view.state()).stream()
        .filter(recent -> of.test(recent.kill().process()))
        .flatMap(recent -> recent.kill().suspects().stream())
        .map(AgentKill.Suspect::job)
        .collect(Collectors.toCollection(HashSet::new));
  }
}
