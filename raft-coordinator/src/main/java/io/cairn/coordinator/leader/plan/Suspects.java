package io.cairn.coordinator.leader.plan;

import io.cairn.coordinator.leader.agents.AgentKills;
import io.cairn.coordinator.leader.agents.AgentSigns;
import io.cairn.coordinator.protocol.AbortReason;
import io.cairn.coordinator.protocol.CheckpointState;
import io.cairn.coordinator.state.member.Symptom;
import io.cairn.coordinator.state.model.AgentKill;
import io.cairn.coordinator.state.model.AgentState;
import io.cairn.coordinator.state.model.JobState;
import io.cairn.coordinator.state.model.JobStatus;
import io.cairn.coordinator.state.model.Placement;
import io.cairn.coordinator.state.rules.agents.KillRules;
import io.cairn.coordinator.state.rules.slots.Slots;
import io.cairn.coordinator.state.value.AgentId;
import io.cairn.coordinator.state.value.JobId;
import io.cairn.coordinator.state.value.RuleLevel;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * Finds the job that keeps killing its agents. The jobs of an agent share its process, so no
 * measurement can tell whose memory it is. The jobs are told apart by placement instead. Each job
 * that ran on a {@linkplain AgentKills killed agent} is a suspect, and restarts apart from the
 * other suspects. A job is guilty when its last {@link #KILLS} kills have no other job in common.
 * The kills of one attempt count as one.
 *
 * <p>An agent that its jobs have exhausted counts as killed, although it may live on. A suspect
 * waits rather than go to an agent that has sound jobs. It does not after a single kill of another
 * kind, which may be an accident. This class has no side effects.
 */
public final class Suspects {
  public static final int KILLS = 3;

  /**
   * How long after a repeated kill a suspect may wait for agents of its own. A supervisor restarts
   * an agent within this time. If slots are too scarce, one suspect runs alone for this long.
   */
  static final long WAIT_MILLIS = 60_000;

  /** A slower leak needs a longer turn to show itself, but no suspect waits longer than this. */
  static final long LONGEST_WAIT_MILLIS = 300_000;

  /** An exhaustion that no restart ends convicts its only suspect after this time. */
  private static final long EXHAUSTED_MILLIS = 30_000;

  private final LeaderView view;

  /** The kills of each suspect, oldest first. */
  private final SortedMap<JobId, List<AgentKills.Recent>> kills;

  /** The exits that each job's cancelled tasks have caused. They leave no doubt about the job. */
  private final SortedMap<JobId, List<AgentKills.Recent>> exits;

  /** How many exhausted agents have named each job. No job is named more often than the guilty. */
  private final Map<JobId, Integer> exhaustions = new HashMap<>();

  Suspects(LeaderView view) {
    this.view = view;
    List<AgentKills.Recent> all =
        view.state().hasLevel(RuleLevel.AGENT_KILLS)
            ? view.troubles().killsIn(view.state()).stream()
                .filter(one -> view.diagnosis().acts() || !isExhaustion(one))
                .toList()
            : List.of();
    kills = bySuspect(all, cause -> cause != AgentKill.Cause.TASK);
    exits = bySuspect(all, cause -> cause == AgentKill.Cause.TASK);
    all.stream()
        .filter(Suspects::isExhaustion)
        .flatMap(recent -> recent.kill().suspects().stream())
        .forEach(suspect -> exhaustions.merge(suspect.job(), 1, Integer::sum));
  }

  private boolean isMoreSuspect(JobId first, JobId second) {
    return exhaustions.getOrDefault(first, 0) > exhaustions.getOrDefault(second, 0);
  }

  private static boolean isExhaustion(AgentKills.Recent recent) {
    return recent.kill().cause() == AgentKill.Cause.RESOURCES;
  }

  /** Returns whether the job neither runs nor completes its checkpoints as it should. */
  public static boolean suffers(JobState job) {
    for (CheckpointState last : job.checkpoints().all().descendingValues()) {
      if (job.status() == JobStatus.RUNNING && !last.status().isUnfinished()) {
        AbortReason abort = last.abort();
        return abort != null && (abort.isFailure() || job.budget().failuresInRow() > 0);
      }
    }
    return job.status() != JobStatus.RUNNING || job.budget().failuresInRow() > 0;
  }

  /** Returns the signs of a killed process, which has none unless it lives on. */
  private AgentSigns signsOf(AgentKills.Recent recent) {
    Placement process = recent.kill().process();
    AgentState agent = view.state().agent(process.agent());
    return agent == null || KillRules.isGone(view.state(), process)
        ? AgentSigns.NONE
        : view.signs(agent);
  }

  private static SortedMap<JobId, List<AgentKills.Recent>> bySuspect(
      List<AgentKills.Recent> all, Predicate<AgentKill.Cause> wanted) {
    SortedMap<JobId, List<AgentKills.Recent>> series = new TreeMap<>();
    Set<AgentKill.Suspect> counted = new HashSet<>();
    for (AgentKills.Recent recent : all) {
      for (AgentKill.Suspect suspect : recent.kill().suspects()) {
        if (wanted.test(recent.kill().cause())
            && (suspect.attempt() == 0 || counted.add(suspect))) {
          series.computeIfAbsent(suspect.job(), id -> new ArrayList<>()).add(recent);
        }
      }
    }
    return series;
  }

  /** Returns the ids of the suspects that are placed apart. */
  public Set<JobId> all() {
    return kills.keySet();
  }

  /** Returns the evidence if the job is guilty. */
  public Optional<String> verdict(JobState job) {
    List<AgentKills.Recent> caused = exits.getOrDefault(job.id(), List.of());
    if (caused.size() >= KILLS) {
      return Optional.of(evidence(caused, " of this job"));
    }
    List<AgentKills.Recent> own = killsOf(job.id());
    for (AgentKills.Recent recent : own) {
      AgentSigns signs = signsOf(recent);
      if (signs.probe(Symptom.RESOURCES).failingMillis() >= EXHAUSTED_MILLIS
          && signs.exit() == null
          && recent.kill().suspects().size() == 1
          && suffers(job)) {
        return Optional.of(
            "agent %s %s, and only this job can have used it up: %s"
                .formatted(
                    recent.kill().process().agent(),
                    recent.kill().cause().what(),
                    recent.kill().why()));
      }
    }
    return own.size() < KILLS || tiedWith(own).size() > 1
        ? Optional.empty()
        : Optional.of(evidence(own, ", and only this job ran on all of them"));
  }

  private static String evidence(List<AgentKills.Recent> series, String blame) {
    AgentKill newest = series.get(series.size() - 1).kill();
    return "%d agents %s%s; the last was %s: %s"
        .formatted(KILLS, newest.cause().what(), blame, newest.process().agent(), newest.why());
  }

  /** Returns for how much longer the job may wait for agents of its own. */
  private long patienceMillis(JobState job) {
    List<AgentKills.Recent> own = killsOf(job.id());
    if (own.isEmpty() || (own.size() == 1 && !isExhaustion(own.get(0)))) {
      return 0;
    }
    AgentKills.Recent last = own.get(own.size() - 1);
    long exhaustedMillis = signsOf(last).probe(Symptom.RESOURCES).failingMillis();
    if (exhaustedMillis > 0) {
      return Math.max(0, LONGEST_WAIT_MILLIS - exhaustedMillis);
    }
    long shortestGap = Long.MAX_VALUE;
    for (int i = 1; i < own.size(); i++) {
      shortestGap = Math.min(shortestGap, own.get(i - 1).agoMillis() - own.get(i).agoMillis());
    }
    long turn =
        shortestGap >= LONGEST_WAIT_MILLIS
            ? WAIT_MILLIS
            : Math.max(WAIT_MILLIS, Math.min(LONGEST_WAIT_MILLIS, shortestGap * 3 / 2));
    return Math.max(0, turn - last.agoMillis());
  }

  /** Returns those of the agents to which the job may go now, if it has the choice. */
  List<AgentState> permitted(JobState job, List<AgentState> agents) {
    Set<AgentId> avoided = avoidedBy(job);
    return patienceMillis(job) > 0
        ? harmless(job, agents)
        : agents.stream().filter(agent -> !avoided.contains(agent.id())).toList();
  }

  /** A sound job avoids the agents of a suspect for as long as that suspect would avoid it. */
  public Set<AgentId> avoidedBy(JobState job) {
    return kills.containsKey(job.id())
        ? Set.of()
        : rivalsOf(
                job,
                all().stream().filter(id -> patienceMillis(view.state().existing(id)) > 0).toList())
            .keySet();
  }

  /** Returns the agents of the other suspects, if the job is one itself. */
  Set<AgentId> agentsOfRivals(JobState job) {
    return kills.containsKey(job.id()) ? rivalsOf(job, all()).keySet() : Set.of();
  }

  /** Returns the agents that have no sound job, and that no job may need to go back to. */
  private List<AgentState> harmless(JobState job, List<AgentState> agents) {
    Set<AgentId> used = fallbacksOfOthers(job.id());
    for (JobState other : view.state().jobs().values()) {
      if (!kills.containsKey(other.id())) {
        Slots.of(other).forEach(place -> used.add(place.agent()));
      }
    }
    // An exhausted agent can do its jobs no further harm, but one that will exit is no place.
    return agents.stream()
        .filter(
            agent ->
                view.signs(agent).probe(Symptom.RESOURCES).isFailing()
                    ? view.signs(agent).exit() == null
                    : !used.contains(agent.id()))
        .toList();
  }

  /** Returns the sick agents to which other jobs could go back, unless those are more suspect. */
  private Set<AgentId> fallbacksOfOthers(JobId job) {
    Map<JobId, Diagnosis.Fallback> fallbacks = view.diagnosis().fallbacks();
    Set<AgentId> agents = new HashSet<>();
    fallbacks.forEach(
        (other, fallback) -> {
          if (!isMoreSuspect(other, job)) {
            agents.add(fallback.agent());
          }
        });
    Optional.ofNullable(fallbacks.get(job)).ifPresent(own -> agents.remove(own.agent()));
    return agents;
  }

  private List<AgentKills.Recent> killsOf(JobId job) {
    return kills.getOrDefault(job, List.of());
  }

  /**
   * Places a suspect on its share of the agents, or on as few more as it needs. It prefers agents
   * without other suspects, and then those with few tasks. The result is empty if the job does not
   * fit, or if it should wait.
   *
   * @param placement places the job on the given agents, if it fits there
   */
  public Optional<List<Placement>> place(
      JobState job, Function<List<AgentState>, Optional<List<Placement>>> placement) {
    List<AgentState> all = view.available(job);
    boolean waits = patienceMillis(job) > 0;
    if (waits && letsAnotherChooseFirst(job)) {
      return Optional.empty();
    }
    if (!waits && killsOf(job.id()).stream().noneMatch(Suspects::isExhaustion)) {
      return placeApart(job, all, placement);
    }
    return placeApart(job, harmless(job, all), placement)
        .or(() -> waits ? Optional.empty() : placeApart(job, all, placement));
  }

  /**
   * Returns whether a job that is less suspect needs a place now. The agents that it has left, or
   * for which it was evicted, only seem to be free.
   */
  private boolean letsAnotherChooseFirst(JobState suspect) {
    return view.state().jobs().entries().values().stream()
        .filter(job -> job.pool().equals(suspect.pool()) && isMoreSuspect(suspect.id(), job.id()))
        .anyMatch(
            job ->
                exhaustions.containsKey(job.id())
                    ? suffers(job)
                    : job.status() == JobStatus.RESTARTING
                        && job.budget().failuresInRow() <= 1
                        && !kills.containsKey(job.id()));
  }

  private Optional<List<Placement>> placeApart(
      JobState job,
      List<AgentState> allowed,
      Function<List<AgentState>, Optional<List<Placement>>> placement) {
    Map<AgentId, Integer> rivals = rivalsOf(job, all());
    Map<AgentId, Integer> taken = view.takenExcept(job.id());
    List<AgentState> agents = new ArrayList<>(allowed);
    long inPool =
        kills.keySet().stream()
            .filter(id -> view.state().existing(id).pool().equals(job.pool()))
            .count();
    int share = (int) Math.max(1, agents.size() / Math.max(1, inPool));
    List<AgentKills.Recent> own = killsOf(job.id());
    if (own.size() > 1 && patienceMillis(job) > 0) {
      List<JobId> tied = tiedWith(own).stream().filter(id -> !isMoreSuspect(id, job.id())).toList();
      // After each kill another one starts first, so that each gets to run without the others.
      JobState first = view.state().existing(tied.get(own.size() % tied.size()));
      boolean isFirst = first.id().equals(job.id());
      if (!isFirst
          && (first.status() == JobStatus.RESTARTING || first.status() == JobStatus.SALVAGING)) {
        return Optional.empty();
      }
      Map<AgentId, Integer> avoided = isFirst && tied.size() > 1 ? rivalsOf(job, tied) : rivals;
      agents.removeIf(agent -> avoided.containsKey(agent.id()));
    }
    agents.sort(
        Comparator.comparing((AgentState agent) -> isSick(agent, job, rivals.keySet()))
            .thenComparing(agent -> rivals.getOrDefault(agent.id(), 0))
            .thenComparing(view.diagnosis()::surelyFails)
            .thenComparing(agent -> taken.getOrDefault(agent.id(), 0)));
    for (int count = Math.min(share, agents.size()); count > 0; count += 1 + count / 8) {
      Optional<List<Placement>> found =
          placement.apply(agents.subList(0, Math.min(count, agents.size())));
      if (found.isPresent() || count >= agents.size()) {
        return found;
      }
    }
    return Optional.empty();
  }

  /** The way back to a sick agent does not make it a better place if another suspect runs there. */
  private boolean isSick(AgentState agent, JobState job, Set<AgentId> ofRivals) {
    Diagnosis diagnosis = view.diagnosis();
    return diagnosis.isFallback(agent.id(), job.id())
        ? ofRivals.contains(agent.id())
        : diagnosis.standing(agent, job.id()).compareTo(Diagnosis.Standing.SUSPECTED) >= 0;
  }

  /** Returns how many of these suspects, except the job itself, each agent has. */
  private Map<AgentId, Integer> rivalsOf(JobState job, Collection<JobId> suspects) {
    Map<AgentId, Integer> rivals = new HashMap<>();
    for (JobId id : suspects) {
      if (!id.equals(job.id())) {
        Slots.of(view.state().existing(id)).stream()
            .map(Placement::agent)
            .distinct()
            .forEach(agent -> rivals.merge(agent, 1, Integer::sum));
      }
    }
    return rivals;
  }

  /** Returns the jobs that the last few of these kills have in common. */
  private List<JobId> tiedWith(List<AgentKills.Recent> own) {
    List<AgentKills.Recent> last = own.subList(Math.max(0, own.size() - KILLS), own.size());
    return all().stream()
        .filter(id -> last.stream().allMatch(recent -> recent.kill().countsAgainst(id)))
        .toList();
  }
}
