package io.cairn.coordinator.leader.sickness;

import io.cairn.coordinator.leader.plan.Diagnosis;
import io.cairn.coordinator.leader.plan.LeaderView;
import io.cairn.coordinator.protocol.AbortReason;
import io.cairn.coordinator.protocol.CheckpointState;
import io.cairn.coordinator.protocol.value.Attempt;
import io.cairn.coordinator.sickness.Finding;
import io.cairn.coordinator.sickness.WordedCauses;
import io.cairn.coordinator.state.failure.Failure;
import io.cairn.coordinator.state.failure.JobCause;
import io.cairn.coordinator.state.member.Symptom;
import io.cairn.coordinator.state.model.AgentState;
import io.cairn.coordinator.state.model.AttemptState;
import io.cairn.coordinator.state.model.JobState;
import io.cairn.coordinator.state.model.Placement;
import io.cairn.coordinator.state.rules.slots.Slots;
import io.cairn.coordinator.state.setting.Setting;
import io.cairn.coordinator.state.value.AgentId;
import io.cairn.coordinator.state.value.JobId;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the way back from an eviction. No probe shows that a job's code fails on an idle agent, or
 * that its uploads hang there, and the next agent may fall sick too. So a job that still completed
 * checkpoints on its sick agent may return to it, whenever it completes none on the next. The way
 * stays open for as long as that agent has the same troubles. A job whose uploads have hung since
 * its eviction has nothing to lose, and may return without that proof. A new leader finds the way
 * in the job's history of failures. Only the leader's thread may use this class.
 */
final class Fallbacks {
  /** A checkpoint that ends sooner after the start of a trouble may never have met it. */
  private static final long AFTER_TROUBLE_MILLIS = 2_000;

  /** The way closes when the job has completed no checkpoint for so long, and three intervals. */
  private static final long PROVEN_MILLIS = 120_000;

  /** These are the eviction, and two failures of the job's code. */
  private static final int FAILURES = 3;

  /** So many checkpoints show whether a job gets past a trouble that comes and goes. */
  private static final int RECENT_CHECKPOINTS = 5;

  /** A job tries a futile agent again after this time, which doubles with each vain try. */
  private static final long FUTILE_MILLIS = 300_000;

  /** An agent on which a job has completed no checkpoint, and when that was last seen. */
  private record Futile(long seenMillis, long forMillis) {
    boolean counts(long nowMillis) {
      return nowMillis - seenMillis < forMillis;
    }

    Futile again(Futile now) {
      return new Futile(now.seenMillis, counts(now.seenMillis) ? forMillis : 2 * forMillis);
    }
  }

  /** A sick agent on which an attempt has completed a checkpoint despite these troubles. */
  private record Row(
      AgentId agent, Attempt attempt, Set<Symptom> despite, Map<AgentId, Futile> futile) {}

  private final Map<JobId, Row> rows = new HashMap<>();

  /** Returns {@link Diagnosis#fallbacks}. */
  Map<JobId, Diagnosis.Fallback> update(LeaderView view, Map<AgentId, List<Finding>> findings) {
    findings.keySet().forEach(id -> noteProgress(view, id, findings));
    rows.entrySet().removeIf(row -> !holds(view, row.getKey(), row.getValue()));
    Map<JobId, Diagnosis.Fallback> fallbacks = new HashMap<>();
    rows.forEach(
        (id, row) -> {
          for (AgentId agent : obstacles(view.state().existing(id), row, findings)) {
            row.futile().merge(agent, new Futile(view.nowMillis(), FUTILE_MILLIS), Futile::again);
          }
          Set<AgentId> futile =
              row.futile().entrySet().stream()
                  .filter(one -> one.getValue().counts(view.nowMillis()))
                  .map(Map.Entry::getKey)
                  .collect(Collectors.toUnmodifiableSet());
          if (row.despite().containsAll(troubles(view, row.agent(), 0))
              && findings.getOrDefault(row.agent(), List.of()).stream()
                  .noneMatch(finding -> finding.symptom() == Symptom.RESOURCES)) {
            fallbacks.put(id, new Diagnosis.Fallback(row.agent(), futile));
          }
        });
    return fallbacks;
  }

  private void noteProgress(LeaderView view, AgentId id, Map<AgentId, List<Finding>> findings) {
    AgentState agent = view.state().agent(id);
    if (agent == null || troubles(view, id, 0).isEmpty()) {
      return;
    }
    Placement place = new Placement(id, agent.incarnation());
    for (JobState job : view.state().jobs().values()) {
      CheckpointState newest = job.checkpoint(job.newestCompleted());
      if (newest == null || job.status().isEnded()) {
        continue;
      }
      Row old = rows.get(job.id());
      boolean ranThere =
          job.isLiveAttempt(newest.attempt())
              ? Slots.of(job).contains(place)
              : old == null && newest.attempt().equals(lastEvicted(job, id));
      Set<Symptom> despite =
          ranThere ? troubles(view, id, age(view, newest) + AFTER_TROUBLE_MILLIS) : Set.of();
      if (old == null && despite.isEmpty() && hangsSinceEviction(job, newest, id, findings)) {
        despite = troubles(view, id, 0);
      }
      boolean lucky = old != null && !old.agent().equals(id) && recentFailures(job) > 0;
      if (!despite.isEmpty() && !lucky) {
        Map<AgentId, Futile> futile = old == null ? triedInVain(view, job, id) : old.futile();
        futile.remove(id);
        rows.put(job.id(), new Row(id, newest.attempt(), despite, futile));
      }
    }
  }

  private static boolean hangsSinceEviction(
      JobState job, CheckpointState newest, AgentId left, Map<AgentId, List<Finding>> findings) {
    Attempt evicted = lastEvicted(job, left);
    return evicted != null
        && newest.attempt().compareTo(evicted) <= 0
        && Slots.of(job).stream()
            .flatMap(place -> findings.getOrDefault(place.agent(), List.of()).stream())
            .anyMatch(finding -> finding.symptom() == Symptom.SNAPSHOTS && stops(finding, job));
  }

  /** Returns how many of the last few checkpoints have failed in the job's live attempt. */
  private static int recentFailures(JobState job) {
    int failures = 0;
    int left = RECENT_CHECKPOINTS;
    for (CheckpointState checkpoint : job.checkpoints().all().descendingValues()) {
      if (checkpoint.status().isUnfinished()) {
        continue;
      }
      if (left-- == 0 || !job.isLiveAttempt(checkpoint.attempt())) {
        break;
      }
      AbortReason abort = checkpoint.abort();
      failures += abort != null && abort.isFailure() ? 1 : 0;
    }
    return failures;
  }

  private static boolean isEviction(Failure group, AgentId from) {
    JobCause cause = group.cause();
    return cause == null
        ? WordedCauses.isEviction(group.reason(), from)
        : cause.code() == JobCause.Code.EVICTED && cause.agent().equals(from.value());
  }

  private static @Nullable Attempt lastEvicted(JobState job, AgentId agent) {
    return job.counters().history().groups().stream()
        .filter(group -> isEviction(group, agent))
        .map(group -> group.last().attempt())
        .findFirst()
        .orElse(null);
  }

  /** Returns the agents on which the job has lately kept failing, after it had left this one. */
  private static Map<AgentId, Futile> triedInVain(LeaderView view, JobState job, AgentId left) {
    Attempt evicted = lastEvicted(job, left);
    Map<AgentId, Futile> futile = new HashMap<>();
    job.counters().history().groups().stream()
        .flatMap(group -> group.recent().stream())
        .filter(one -> evicted != null && one.attempt().compareTo(evicted) > 0)
        .filter(one -> !one.agent().isEmpty())
        .filter(one -> view.elapsedMillis() - one.elapsedMillis() < FUTILE_MILLIS)
        .collect(Collectors.groupingBy(Failure.Occurrence::agent, Collectors.counting()))
        .forEach(
            (agent, failures) -> {
              if (1 + failures >= FAILURES) {
                futile.put(new AgentId(agent), new Futile(view.nowMillis(), FUTILE_MILLIS));
              }
            });
    return futile;
  }

  private static boolean holds(LeaderView view, JobId id, Row row) {
    JobState job = view.state().job(id);
    CheckpointState newest = job == null ? null : job.checkpoint(job.newestCompleted());
    return job != null
        && newest != null
        && !troubles(view, row.agent(), 0).isEmpty()
        && age(view, newest) < PROVEN_MILLIS + 3 * job.policy().get(Setting.INTERVAL_MILLIS);
  }

  /** Returns the agents that keep a later attempt of the job from completing checkpoints. */
  private static Set<AgentId> obstacles(
      JobState job, Row row, Map<AgentId, List<Finding>> findings) {
    Set<AgentId> obstacles = new HashSet<>();
    AttemptState attempt = job.attempt();
    if (attempt == null || attempt.number().equals(row.attempt())) {
      return obstacles;
    }
    for (Placement place : attempt.placement()) {
      AgentId agent = place.agent();
      if (keepsFailingOn(job, agent)
          || findings.getOrDefault(agent, List.of()).stream().anyMatch(one -> stops(one, job))) {
        obstacles.add(agent);
      }
    }
    obstacles.remove(row.agent());
    return obstacles;
  }

  private static boolean keepsFailingOn(JobState job, AgentId agent) {
    return job.budget().failuresInRow() >= FAILURES
        && job.counters().history().groups().stream()
            .map(Failure::last)
            .anyMatch(
                last ->
                    last.attempt().equals(job.attemptNumber())
                        && last.agent().equals(agent.value()));
  }

  /** If the job had got past the lasting trouble of a probe, that agent would be the way back. */
  private static boolean stops(Finding finding, JobState job) {
    return finding.symptom().isProbed()
        ? finding.grade() != Finding.Grade.DOUBTFUL || recentFailures(job) == RECENT_CHECKPOINTS
        : finding.symptom() == Symptom.SNAPSHOTS && finding.job() == job.id().value();
  }

  /** Returns the probes of an agent that is present which have been in trouble for longer. */
  private static Set<Symptom> troubles(LeaderView view, AgentId id, long millis) {
    Set<Symptom> troubles = EnumSet.noneOf(Symptom.class);
    AgentState agent = view.state().agent(id);
    if (agent != null && view.isPresent(agent)) {
      view.signs(agent)
          .probes()
          .forEach(
              (symptom, reading) -> {
                if (symptom.isProbed() && reading.troubleMillis() > millis) {
                  troubles.add(symptom);
                }
              });
    }
    return troubles;
  }

  private static long age(LeaderView view, CheckpointState checkpoint) {
    return view.elapsedMillis() - checkpoint.endedElapsedMillis();
  }
}
