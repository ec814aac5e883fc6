package io.cairn.coordinator.leader;

import io.cairn.coordinator.checkpoint.rules.Slots;
import io.cairn.coordinator.checkpoint.state.AgentState;
import io.cairn.coordinator.checkpoint.state.JobState;
import io.cairn.coordinator.checkpoint.state.JobStatus;
import io.cairn.coordinator.checkpoint.state.Placement;
import io.cairn.coordinator.checkpoint.value.AgentId;
import io.cairn.coordinator.checkpoint.value.JobId;
import io.cairn.coordinator.checkpoint.value.RuleLevel;
import io.cairn.coordinator.leader.agents.AgentKills;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;

/**
 * Finds the job that keeps killing its agents. The jobs of an agent share its process, so no
 * measurement can tell whose native memory it is. The jobs are told apart by placement instead.
 * Each job that ran on a {@linkplain AgentKills killed agent} is a suspect, and restarts apart from
 * the other suspects. A job is guilty when its last {@link #KILLS} kills have no other job in
 * common.
 *
 * <p>After one kill, no job waits for an agent of its own, because a single kill may be an
 * accident. This class has no side effects.
 */
final class Suspects {
  static final int KILLS = 3;

  /**
   * How long after a repeated kill a suspect may wait for agents of its own. A supervisor restarts
   * an agent within this time. If slots are too scarce, one suspect runs alone for this long.
   */
  static final long WAIT_MILLIS = 60_000;

  private final LeaderView view;

  /** The kills of each suspect, oldest first. */
  private final SortedMap<JobId, List<AgentKills.Kill>> kills = new TreeMap<>();

  Suspects(LeaderView view) {
    this.view = view;
    if (view.state().hasLevel(RuleLevel.AGENT_KILLS)) {
      for (AgentKills.Kill kill : view.troubles().killsIn(view.state())) {
        kill.suspects()
            .forEach(job -> kills.computeIfAbsent(job, id -> new ArrayList<>()).add(kill));
      }
    }
  }

  /** Returns the ids of all suspects. */
  Set<JobId> all() {
    return kills.keySet();
  }

  /** Returns the evidence if the job is guilty. */
  Optional<String> verdict(JobState job) {
    List<AgentKills.Kill> own = kills.getOrDefault(job.id(), List.of());
    if (own.size() < KILLS || tiedWith(own).size() > 1) {
      return Optional.empty();
    }
    AgentKills.Kill newest = own.get(own.size() - 1);
    return Optional.of(
        "%d agents %s, and only this job ran on all of them; the last was %s: %s"
            .formatted(
                KILLS,
                newest.cause() == AgentKills.Cause.MEMORY ? "ran out of memory" : "crashed",
                newest.agent(),
                newest.why()));
  }

  /** Returns for how much longer the job may wait for agents of its own. */
  private long patienceMillis(JobState job) {
    List<AgentKills.Kill> own = kills.getOrDefault(job.id(), List.of());
    return own.size() < 2 ? 0 : Math.max(0, WAIT_MILLIS - own.get(own.size() - 1).agoMillis());
  }

  /**
   * Places a suspect on its share of the agents, or on as few more as it needs. It prefers agents
   * without other suspects, and then those with few tasks. The result is empty if the job does not
   * fit, or if it should wait.
   *
   * @param placement places the job on the given agents, if it fits there
   */
  Optional<List<Placement>> place(
      JobState job, Function<List<AgentState>, Optional<List<Placement>>> placement) {
    Map<AgentId, Integer> rivals = rivalsOf(job, all());
    Map<AgentId, Integer> taken = view.takenExcept(job.id());
    List<AgentState> agents = new ArrayList<>(view.available());
    int share = Math.max(1, agents.size() / kills.size());
    if (patienceMillis(job) > 0) {
      List<AgentKills.Kill> own = kills.getOrDefault(job.id(), List.of());
      List<JobId> tied = tiedWith(own);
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
        Comparator.comparing((AgentState agent) -> agent.bars(job.id()))
            .thenComparing(agent -> rivals.getOrDefault(agent.id(), 0))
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
  private List<JobId> tiedWith(List<AgentKills.Kill> own) {
    List<AgentKills.Kill> last = own.subList(Math.max(0, own.size() - KILLS), own.size());
    return all().stream()
        .filter(id -> last.stream().allMatch(kill -> kill.suspects().contains(id)))
        .toList();
  }
}
