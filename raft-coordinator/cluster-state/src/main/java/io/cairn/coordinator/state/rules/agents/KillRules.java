package io.cairn.coordinator.state.rules.agents;

import io.cairn.coordinator.state.event.AgentEvent;
import io.cairn.coordinator.state.model.AgentKill;
import io.cairn.coordinator.state.model.AgentState;
import io.cairn.coordinator.state.model.AgentStatus;
import io.cairn.coordinator.state.model.ClusterState;
import io.cairn.coordinator.state.model.JobState;
import io.cairn.coordinator.state.model.Placement;
import io.cairn.coordinator.state.rules.Verdict;
import io.cairn.coordinator.state.value.JobId;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the evidence against jobs that may {@linkplain AgentKill kill their agents}, so that it
 * survives an election. The leader collects and judges that evidence.
 */
public final class KillRules {
  /** With 1,000 suspects of about ten bytes each, so many kills take 10 MB of a snapshot. */
  public static final int MAX_KILLS = 1_000;

  private KillRules() {}

  /** Returns whether the process has been declared lost or has been replaced. */
  public static boolean isGone(ClusterState state, Placement process) {
    AgentState agent = state.agent(process.agent());
    return agent == null
        || agent.status() == AgentStatus.LOST
        || !agent.incarnation().equals(process.incarnation());
  }

  /** Returns what the state says about the end of a process, or null if it says nothing. */
  public static @Nullable AgentKill of(ClusterState state, Placement process) {
    return state.kills().stream()
        .map(AgentKill.Logged::kill)
        .filter(kill -> kill.process().equals(process))
        .findFirst()
        .orElse(null);
  }

  public static Verdict killed(ClusterState state, AgentEvent.AgentKilled event) {
    AgentKill kill = event.kill();
    AgentKill known = of(state, kill.process());
    if (!isGone(state, kill.process())) {
      return Verdict.ignored(state, "the process is registered");
    }
    if (known != null && known.proven() && !kill.proven()) {
      return Verdict.ignored(state, "the cause has been proven since");
    }
    List<AgentKill.Logged> kills = new ArrayList<>();
    long millis = state.elapsedMillis();
    for (AgentKill.Logged old : state.kills()) {
      if (old.kill().process().equals(kill.process())) {
        millis = old.elapsedMillis();
      } else if (state.elapsedMillis() - old.elapsedMillis() <= AgentKill.REMEMBERED_MILLIS) {
        kills.add(old);
      }
    }
    kills.add(new AgentKill.Logged(kill, millis));
    ClusterState next =
        state.withKills(
            List.copyOf(kills.subList(Math.max(0, kills.size() - MAX_KILLS), kills.size())));
    for (AgentKill.Suspect suspect : kill.suspects()) {
      if (kill.cause() != AgentKill.Cause.TASK
          && (known == null || !known.countsAgainst(suspect.job()))) {
        next = excuse(next, suspect.job());
      }
    }
    return Verdict.accepted(next);
  }

  /**
   * Gives a suspect back the restart that the kill has cost it. The neighbours would otherwise fail
   * for good before the guilty job is found. A new version gets nothing back, because it is rolled
   * back instead of being held.
   */
  private static ClusterState excuse(ClusterState state, JobId id) {
    JobState job = state.job(id);
    return job == null
            || job.status().isEnded()
            || job.budget().counted() <= 0
            || job.versions().starting() != null
        ? state
        : state.with(job.withBudget(job.budget().plusExcused()));
  }

  /** Drops the kill of a process that has turned out to be alive. */
  static ClusterState survived(ClusterState state, AgentState agent) {
    Placement process = new Placement(agent.id(), agent.incarnation());
    return of(state, process) == null
        ? state
        : state.withKills(
            state.kills().stream().filter(old -> !old.kill().process().equals(process)).toList());
  }
}
