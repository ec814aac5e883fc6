package io.cairn.coordinator.leader.sickness;

import io.cairn.coordinator.leader.plan.Diagnosis;
import io.cairn.coordinator.leader.plan.LeaderView;
import io.cairn.coordinator.protocol.CheckpointState;
import io.cairn.coordinator.sickness.Finding;
import io.cairn.coordinator.state.member.Symptom;
import io.cairn.coordinator.state.model.AgentState;
import io.cairn.coordinator.state.model.AttemptState;
import io.cairn.coordinator.state.model.JobState;
import io.cairn.coordinator.state.model.Placement;
import io.cairn.coordinator.state.rules.slots.Slots;
import io.cairn.coordinator.state.setting.Setting;
import io.cairn.coordinator.state.value.AgentId;
import io.cairn.coordinator.state.value.JobId;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Keeps the way back from an eviction that does not help. No probe shows that a job's code fails on
 * an idle agent, or that its uploads hang there. So a job that still completed checkpoints on its
 * sick agent may return to it, if it completes none on the next. Only the leader's thread may use
 * this class.
 */
final class Fallbacks {
  /** A checkpoint that ends sooner after the start of a trouble may never have met it. */
  private static final long AFTER_TROUBLE_MILLIS = 2_000;

  /** An agent is no way back once its last checkpoint is so old, and three intervals more. */
  private static final long PROVEN_MILLIS = 120_000;

  /** These are the eviction, and two failures of the job's code. */
  private static final int FAILURES = 3;

  /** A sick agent, the newest checkpoint that a job has completed there, and where it has not. */
  private record Row(AgentId agent, CheckpointState proof, Set<AgentId> futile) {}

  private final Map<JobId, Row> rows = new HashMap<>();

  /** Returns {@link Diagnosis#fallbacks}. */
  Map<JobId, Diagnosis.Fallback> update(LeaderView view, Map<AgentId, List<Finding>> findings) {
    findings.keySet().forEach(id -> noteProgress(view, id));
    rows.entrySet().removeIf(row -> !holds(view, row.getKey(), row.getValue()));
    Map<JobId, Diagnosis.Fallback> fallbacks = new HashMap<>();
    rows.forEach(
        (id, row) -> {
          noteFutile(view.state().existing(id), row, findings);
          if (!row.futile().isEmpty()) {
            fallbacks.put(id, new Diagnosis.Fallback(row.agent(), Set.copyOf(row.futile())));
          }
        });
    return fallbacks;
  }

  private void noteProgress(LeaderView view, AgentId id) {
    AgentState agent = view.state().agent(id);
    long troubleMillis = troubleMillis(view, id);
    if (agent == null || troubleMillis == 0) {
      return;
    }
    for (JobState job : Slots.jobsOn(view.state(), agent)) {
      CheckpointState newest = job.checkpoint(job.newestCompleted());
      if (newest != null
          && job.isLiveAttempt(newest.attempt())
          && age(view, newest) < troubleMillis - AFTER_TROUBLE_MILLIS) {
        Row old = rows.get(job.id());
        boolean same = old != null && old.agent().equals(id);
        rows.put(
            job.id(), new Row(id, newest, old != null && same ? old.futile() : new HashSet<>()));
      }
    }
  }

  /** A checkpoint on other agents shows that the eviction has helped. */
  private static boolean holds(LeaderView view, JobId id, Row row) {
    JobState job = view.state().job(id);
    CheckpointState newest = job == null ? null : job.checkpoint(job.newestCompleted());
    return job != null
        && newest != null
        && newest.attempt().equals(row.proof().attempt())
        && troubleMillis(view, row.agent()) > 0
        && age(view, newest) < PROVEN_MILLIS + 3 * job.policy().get(Setting.INTERVAL_MILLIS);
  }

  private static void noteFutile(JobState job, Row row, Map<AgentId, List<Finding>> findings) {
    AttemptState attempt = job.attempt();
    if (attempt == null
        || attempt.placement().stream().anyMatch(place -> place.agent().equals(row.agent()))) {
      return;
    }
    for (Placement place : attempt.placement()) {
      for (Finding finding : findings.getOrDefault(place.agent(), List.of())) {
        if (finding.job() == job.id().value()
            && (finding.symptom() != Symptom.FAILURES
                || job.budget().failuresInRow() >= FAILURES)) {
          row.futile().add(place.agent());
        }
      }
    }
  }

  /** Returns for how long an agent that is present has had trouble with one of its probes. */
  private static long troubleMillis(LeaderView view, AgentId id) {
    AgentState agent = view.state().agent(id);
    return agent == null || !view.isPresent(agent)
        ? 0
        : view.signs(agent).probes().entrySet().stream()
            .filter(probe -> probe.getKey().isProbed())
            .mapToLong(probe -> probe.getValue().troubleMillis())
            .max()
            .orElse(0);
  }

  private static long age(LeaderView view, CheckpointState checkpoint) {
    return view.elapsedMillis() - checkpoint.endedElapsedMillis();
  }
}
