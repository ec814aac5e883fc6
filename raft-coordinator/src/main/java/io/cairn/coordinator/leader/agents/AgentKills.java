package io.cairn.coordinator.leader.agents;

import io.cairn.coordinator.checkpoint.rules.Slots;
import io.cairn.coordinator.checkpoint.state.AgentState;
import io.cairn.coordinator.checkpoint.state.AgentStatus;
import io.cairn.coordinator.checkpoint.state.ClusterState;
import io.cairn.coordinator.checkpoint.state.JobSpec;
import io.cairn.coordinator.checkpoint.state.JobState;
import io.cairn.coordinator.checkpoint.state.Placement;
import io.cairn.coordinator.checkpoint.value.AgentId;
import io.cairn.coordinator.checkpoint.value.JobId;
import io.cairn.coordinator.checkpoint.value.Text;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.LongSupplier;

/**
 * Remembers the processes of agents that a job may have ended, by using up their memory or by
 * crashing them. Other losses, such as that of a machine, are no job's fault and are not recorded.
 *
 * <p>There are two kinds of evidence. An agent says in its heartbeats that it is short of memory,
 * and is then lost. Or its next process reports how the last one ended. The first kind arrives in
 * time to protect the other agents. Only the leader has this knowledge, so a new leader begins to
 * count again. This class is thread-safe.
 */
public final class AgentKills {
  /** Kills that are further apart than this are not taken for a series. */
  public static final Duration REMEMBERED = Duration.ofMinutes(30);

  /** Enough for a series on each agent of a large cluster. */
  private static final int MOST = 3_000;

  private static final int MAX_WHY_BYTES = 300;

  /** How a process has ended. */
  public enum Cause {
    MEMORY,
    CRASH
  }

  /**
   * The end of a process.
   *
   * @param why the evidence, for people
   * @param suspects the jobs that may have caused it; empty once one of them has been held, changed
   *     or ended, because that may have removed the cause
   */
  public record Kill(AgentId agent, Cause cause, String why, Set<JobId> suspects, long agoMillis) {}

  private static final class Row {
    private final Map<JobId, JobSpec> jobs = new TreeMap<>();
    private Cause cause = Cause.MEMORY;
    private String why = "";
    private long nanos;
    private boolean settled;
  }

  private final LongSupplier nanoClock;
  private final Map<Placement, Row> rows = new LinkedHashMap<>();

  public AgentKills(LongSupplier nanoClock) {
    this.nanoClock = nanoClock;
  }

  /**
   * Records that a process is short of memory. A job stays a suspect after it has left the process,
   * because what it has leaked stays too.
   */
  public synchronized void isShortOfMemory(Placement process, String usage, ClusterState state) {
    Row row = renewed(process, Cause.MEMORY, "at its last heartbeat, " + usage);
    AgentState agent = state.agent(process.agent());
    if (agent != null) {
      Slots.jobsOn(state, agent).forEach(job -> row.jobs.put(job.id(), job.spec()));
    }
  }

  /** Records that a process is alive and has enough memory, or is stopping in good order. */
  public synchronized void isSafe(Placement process) {
    rows.remove(process);
  }

  /** Records what an agent has found out about the end of its previous process. */
  public synchronized void reported(
      Placement process, Cause cause, String why, Set<Long> jobIds, ClusterState state) {
    Row row = renewed(process, cause, why);
    if (cause == Cause.CRASH) {
      row.jobs.clear();
    }
    for (JobState job : state.jobs().values()) {
      if (jobIds.contains(job.id().value())) {
        row.jobs.putIfAbsent(job.id(), job.spec());
      }
    }
  }

  private Row renewed(Placement process, Cause cause, String why) {
    if (rows.size() >= MOST && !rows.containsKey(process)) {
      rows.remove(rows.keySet().iterator().next());
    }
    Row row = rows.computeIfAbsent(process, first -> new Row());
    row.cause = cause;
    row.why = Text.cut(why, MAX_WHY_BYTES);
    row.nanos = nanoClock.getAsLong();
    return row;
  }

  /**
   * Returns the kills of processes that are gone in this state, oldest first. The leader asks in
   * each turn, so that a kill loses its suspects as soon as one of them is held.
   */
  public synchronized List<Kill> in(ClusterState state) {
    long now = nanoClock.getAsLong();
    rows.values().removeIf(row -> now - row.nanos > REMEMBERED.toNanos());
    List<Kill> kills = new ArrayList<>();
    rows.forEach(
        (process, row) -> {
          if (isGone(state, process)) {
            row.settled |= isSettled(state, row);
            Set<JobId> suspects = row.settled ? Set.of() : Set.copyOf(row.jobs.keySet());
            long agoMillis = Duration.ofNanos(now - row.nanos).toMillis();
            kills.add(new Kill(process.agent(), row.cause, row.why, suspects, agoMillis));
          }
        });
    kills.sort(Comparator.comparingLong(Kill::agoMillis).reversed());
    return kills;
  }

  private static boolean isGone(ClusterState state, Placement process) {
    AgentState agent = state.agent(process.agent());
    return agent == null
        || agent.status() == AgentStatus.LOST
        || !agent.incarnation().equals(process.incarnation());
  }

  private static boolean isSettled(ClusterState state, Row row) {
    for (Map.Entry<JobId, JobSpec> then : row.jobs.entrySet()) {
      JobState job = state.job(then.getKey());
      if (job == null
          || job.status().isEnded()
          || job.budget().killsAgents()
          || !job.spec().equals(then.getValue())) {
        return true;
      }
    }
    return false;
  }

  public synchronized void clear() {
    rows.clear();
  }
}
