package io.cairn.coordinator.leader.agents;

import io.cairn.coordinator.state.model.AgentKill;
import io.cairn.coordinator.state.model.AgentState;
import io.cairn.coordinator.state.model.ClusterState;
import io.cairn.coordinator.state.model.JobState;
import io.cairn.coordinator.state.model.Placement;
import io.cairn.coordinator.state.rules.agents.KillRules;
import io.cairn.coordinator.state.rules.slots.Slots;
import io.cairn.coordinator.state.value.AgentId;
import io.cairn.coordinator.state.value.JobId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Collects the evidence about processes of agents that a job may have ended. Other losses, such as
 * that of a machine, are no job's fault and are not recorded.
 *
 * <p>There are two kinds of evidence. An agent says in its heartbeats that it is short of memory,
 * and is then lost. Or its next process proves how the last one ended. The first kind arrives in
 * time to protect the other agents, but it is weak. It is dropped if the process comes back, or if
 * another agent was lost at the same time.
 *
 * <p>From format level 14 on, the leader writes each change to the log, and the next leader
 * {@linkplain #restore continues} from there. This class is thread-safe.
 */
public final class AgentKills {
  /** Agents whose last heartbeats are at most this far apart were lost in one outage. */
  private static final Duration AT_ONCE = Duration.ofSeconds(2);

  /** After twice the longest lease, all agents of an outage have been declared lost. */
  private static final Duration OUTAGE_KNOWN = Duration.ofMinutes(2);

  /** Enough for a series on each agent of a large cluster. */
  private static final int MOST = 3_000;

  /** A kill and its age. */
  public record Recent(AgentKill kill, long agoMillis) {}

  private static final class Row {
    private AgentKill evidence;
    private long nanos;
    private final Map<JobId, Long> specHashes = new HashMap<>();

    /** A suspect has been held, changed or ended, which may have removed the cause. */
    private boolean settled;

    private boolean outage;
    private @Nullable AgentKill logged;

    Row(AgentKill evidence) {
      this.evidence = evidence;
    }

    boolean isDropped() {
      return outage && !evidence.proven();
    }

    AgentKill kill() {
      return settled || isDropped() ? evidence.withoutSuspects() : evidence;
    }
  }

  private final LongSupplier nanoClock;
  private final Map<Placement, Row> rows = new LinkedHashMap<>();

  /** The time of each process's last heartbeat, oldest first. */
  private final Map<Placement, Long> heardNanos = new LinkedHashMap<>();

  public AgentKills(LongSupplier nanoClock) {
    this.nanoClock = nanoClock;
  }

  /** Takes over the kills that former leaders have logged. */
  public synchronized void restore(ClusterState state) {
    for (AgentKill.Logged logged : state.kills()) {
      AgentKill kill = logged.kill();
      Row row = merge(kill, state);
      row.nanos -= TimeUnit.MILLISECONDS.toNanos(state.elapsedMillis() - logged.elapsedMillis());
      row.outage = kill.suspects().isEmpty();
      row.logged = kill;
    }
  }

  /**
   * Records that a process is short of memory. A job stays a suspect after it has left the process,
   * because what it has leaked stays too.
   */
  public synchronized void isShortOfMemory(Placement process, String usage, ClusterState state) {
    put(heardNanos, process, nanoClock.getAsLong());
    AgentState agent = state.agent(process.agent());
    if (agent != null && !KillRules.isGone(state, process)) {
      List<AgentKill.Suspect> jobs =
          Slots.jobsOn(state, agent).stream()
              .map(job -> new AgentKill.Suspect(job.id(), job.attemptNumber().value()))
              .toList();
      String why = "at its last heartbeat, " + usage;
      Row row = merge(new AgentKill(process, AgentKill.Cause.MEMORY, false, why, jobs), state);
      row.outage = false;
      row.settled = false;
      row.logged = null;
    }
  }

  /** Records that the jobs of a living process have used up something that they share. */
  public synchronized void isExhausted(AgentKill evidence, ClusterState state) {
    put(heardNanos, evidence.process(), nanoClock.getAsLong());
    if (!KillRules.isGone(state, evidence.process())) {
      Row row = merge(evidence, state);
      row.settled = false;
      row.logged = null;
    }
  }

  /** Records that a process is alive and has enough memory, or is stopping in good order. */
  public synchronized void isSafe(Placement process) {
    put(heardNanos, process, nanoClock.getAsLong());
    rows.remove(process);
  }

  /**
   * Records what an agent has found out about the end of its previous process, and returns all that
   * is known about that end.
   */
  public synchronized AgentKill reported(AgentKill report, ClusterState state) {
    Placement process = report.process();
    // If no leader saw the process go, the coordinators may have gone down together with it.
    boolean unseen = !rows.containsKey(process) && !heardNanos.containsKey(process);
    if (report.cause() == AgentKill.Cause.CRASH || report.cause() == AgentKill.Cause.TASK) {
      rows.remove(process);
    }
    Row row = merge(report, state);
    row.outage |= unseen;
    row.settled |= isSettled(state, row);
    return row.kill();
  }

  /** Replaces the evidence about a process, but keeps the earlier suspects. */
  private Row merge(AgentKill news, ClusterState state) {
    Row row = rows.getOrDefault(news.process(), new Row(news.withoutSuspects()));
    Map<JobId, AgentKill.Suspect> suspects = new TreeMap<>();
    row.evidence.suspects().forEach(suspect -> suspects.put(suspect.job(), suspect));
    for (AgentKill.Suspect suspect : news.suspects()) {
      JobState job = state.job(suspect.job());
      if (job != null) {
        row.specHashes.putIfAbsent(job.id(), job.specHash());
        suspects.merge(job.id(), suspect, (old, now) -> now.attempt() > 0 ? now : old);
      }
    }
    row.evidence =
        new AgentKill(
            news.process(),
            news.cause(),
            news.proven(),
            news.why(),
            List.copyOf(suspects.values()));
    row.nanos = nanoClock.getAsLong();
    put(rows, news.process(), row);
    return row;
  }

  private static <V> void put(Map<Placement, V> newestLast, Placement process, V value) {
    if (newestLast.remove(process) == null && newestLast.size() >= MOST) {
      newestLast.remove(newestLast.keySet().iterator().next());
    }
    newestLast.put(process, value);
  }

  /**
   * Returns the kills of processes that are gone in this state or exhausted, oldest first. The
   * leader asks in each turn, so that a kill loses its suspects as soon as one of them is held.
   */
  public synchronized List<Recent> in(ClusterState state) {
    long now = nanoClock.getAsLong();
    rows.values()
        .removeIf(
            row -> TimeUnit.NANOSECONDS.toMillis(now - row.nanos) > AgentKill.REMEMBERED_MILLIS);
    List<Row> gone = gone(state);
    List<Recent> kills = new ArrayList<>();
    for (Row row : rows.values()) {
      if (row.evidence.cause() != AgentKill.Cause.RESOURCES
          && !KillRules.isGone(state, row.evidence.process())) {
        continue;
      }
      row.settled |= isSettled(state, row);
      if (!row.outage && !row.evidence.proven() && now - row.nanos < OUTAGE_KNOWN.toNanos()) {
        row.outage = wasLostWithAnother(state, row.evidence, gone);
      }
      if (!row.isDropped()) {
        kills.add(new Recent(row.kill(), TimeUnit.NANOSECONDS.toMillis(now - row.nanos)));
      }
    }
    kills.sort(Comparator.comparingLong(Recent::agoMillis).reversed());
    return kills;
  }

  /** Returns one kill that the log lacks, or that has changed since it was logged. */
  public synchronized Optional<AgentKill> unlogged(ClusterState state) {
    for (Row row : gone(state)) {
      AgentKill kill = row.kill();
      if (!kill.equals(row.logged)) {
        AgentKill known = KillRules.of(state, kill.process());
        if (known == null
            ? !row.isDropped()
            : !known.equals(kill) && (kill.proven() || !known.proven())) {
          return Optional.of(kill);
        }
        row.logged = known;
      }
    }
    return Optional.empty();
  }

  private List<Row> gone(ClusterState state) {
    return rows.values().stream()
        .filter(row -> KillRules.isGone(state, row.evidence.process()))
        .toList();
  }

  /** Two processes went together if they were last heard at one time, or with the same attempt. */
  private boolean wasLostWithAnother(ClusterState state, AgentKill kill, List<Row> gone) {
    Predicate<Placement> other = process -> !process.agent().equals(kill.process().agent());
    Long last = heardNanos.get(kill.process());
    for (Map.Entry<Placement, Long> heard : heardNanos.entrySet()) {
      if (last != null
          && Math.abs(heard.getValue() - last) <= AT_ONCE.toNanos()
          && other.test(heard.getKey())
          && KillRules.isGone(state, heard.getKey())) {
        return true;
      }
    }
    return gone.stream()
        .filter(row -> other.test(row.evidence.process()))
        .flatMap(row -> row.evidence.suspects().stream())
        .anyMatch(suspect -> suspect.attempt() > 0 && kill.suspects().contains(suspect));
  }

  private static boolean isSettled(ClusterState state, Row row) {
    for (Map.Entry<JobId, Long> then : row.specHashes.entrySet()) {
      JobState job = state.job(then.getKey());
      if (job == null
          || job.status().isEnded()
          || job.budget().killsAgents()
          || job.specHash() != then.getValue()) {
        return true;
      }
    }
    return false;
  }

  /** Forgets the heartbeats of all other agents. Their kills still count. */
  public synchronized void retain(Predicate<AgentId> known) {
    heardNanos.keySet().removeIf(process -> !known.test(process.agent()));
  }

  public synchronized void clear() {
    rows.clear();
    heardNanos.clear();
  }
}
