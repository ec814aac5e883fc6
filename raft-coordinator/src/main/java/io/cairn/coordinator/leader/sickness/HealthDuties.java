package io.cairn.coordinator.leader.sickness;

import io.cairn.coordinator.leader.plan.Action;
import io.cairn.coordinator.leader.plan.ActionKey;
import io.cairn.coordinator.leader.plan.Destinations;
import io.cairn.coordinator.leader.plan.LeaderView;
import io.cairn.coordinator.leader.plan.Plan;
import io.cairn.coordinator.progress.TaskCounters;
import io.cairn.coordinator.protocol.AbortReason;
import io.cairn.coordinator.protocol.CheckpointState;
import io.cairn.coordinator.protocol.value.Attempt;
import io.cairn.coordinator.protocol.value.CheckpointId;
import io.cairn.coordinator.sickness.Finding;
import io.cairn.coordinator.state.event.Event;
import io.cairn.coordinator.state.event.HealthEvent;
import io.cairn.coordinator.state.event.JobEvent;
import io.cairn.coordinator.state.graph.JobGraph;
import io.cairn.coordinator.state.member.Exclusion;
import io.cairn.coordinator.state.member.Symptom;
import io.cairn.coordinator.state.model.AgentState;
import io.cairn.coordinator.state.model.AttemptState;
import io.cairn.coordinator.state.model.Drain;
import io.cairn.coordinator.state.model.JobState;
import io.cairn.coordinator.state.rules.agents.ExclusionRules;
import io.cairn.coordinator.state.rules.slots.Slots;
import io.cairn.coordinator.state.setting.Setting;
import io.cairn.coordinator.state.value.AgentId;
import io.cairn.coordinator.state.value.JobId;
import io.cairn.coordinator.state.value.RuleLevel;
import io.cairn.coordinator.state.value.TaskPhase;
import io.cairn.process.PrivateText;
import io.cairn.process.health.Reading;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Acts on the {@code Diagnosis}. It excludes sick agents and readmits them, evicts tasks that
 * cannot leave by a checkpoint, and fails tasks that are stuck in their job's code.
 */
public final class HealthDuties {
  /** A drain gives up its cut after this many failed checkpoints in a row, or after a timeout. */
  private static final int FAILED_CUTS = 3;

  private HealthDuties() {}

  public static void plan(Plan.Builder plan) {
    LeaderView view = plan.view();
    if (!view.state().hasLevel(RuleLevel.EXCLUSIONS)) {
      return;
    }
    Map<AgentId, AgentState> toLeave = new HashMap<>();
    for (AgentState agent : view.state().agents().values()) {
      exclude(plan, agent);
      for (Exclusion exclusion : agent.activeExclusions()) {
        if (isServed(view, agent, exclusion)) {
          offer(
              plan,
              ActionKey.of(ActionKey.Kind.READMIT, agent.id()),
              new HealthEvent.ExclusionServed(agent.id(), exclusion.job()));
        }
      }
      if (agent.drain() != null || !agent.activeExclusions().isEmpty()) {
        toLeave.put(agent.id(), agent);
      }
    }
    for (JobState job : view.state().jobs().values()) {
      Map<Integer, TaskCounters> stuck = view.diagnosis().stuck().getOrDefault(job.id(), Map.of());
      if (!(toLeave.isEmpty() && stuck.isEmpty())
          && job.status().hasLiveAttempt()
          && ExclusionRules.whyNotToRestart(job) == null) {
        evict(plan, job, toLeave);
        stuck.forEach((task, counters) -> failIfStuck(plan, job, task, counters));
      }
    }
  }

  /** Excludes one agent at a time, because each exclusion counts towards the bound of the next. */
  private static void exclude(Plan.Builder plan, AgentState agent) {
    LeaderView view = plan.view();
    for (Finding finding : view.diagnosis().of(agent)) {
      Reading probe = view.seen(agent).reported().probes().get(finding.symptom());
      // A trouble ends only after several passed probes, and an agent may be in the midst of them.
      if (finding.isSick() && view.diagnosis().acts() && (probe == null || probe.isFailing())) {
        var event =
            new HealthEvent.AgentExcluded(
                agent.id(), finding.job(), finding.symptom(), finding.evidence());
        if (ExclusionRules.mayExclude(view.state(), event, view.elapsedMillis())) {
          offer(plan, ActionKey.of(ActionKey.Kind.EXCLUDE), event);
        }
      }
    }
  }

  private static boolean isServed(LeaderView view, AgentState agent, Exclusion exclusion) {
    if (!view.diagnosis().acts()) {
      return true;
    }
    if (exclusion.job() == Exclusion.ALL_JOBS) {
      return view.diagnosis().healthyMillis().getOrDefault(agent.id(), 0L)
          >= exclusion.probationMillis();
    }
    JobState job = view.state().job(new JobId(exclusion.job()));
    return job == null
        || job.status().isEnded()
        || view.elapsedMillis() - exclusion.sinceElapsedMillis() >= exclusion.probationMillis();
  }

  private static void evict(Plan.Builder plan, JobState job, Map<AgentId, AgentState> toLeave) {
    Set<AgentId> used = new LinkedHashSet<>();
    Slots.of(job).forEach(place -> used.add(place.agent()));
    for (AgentId id : used) {
      AgentState agent = toLeave.get(id);
      String reason = agent == null ? null : whyToLeave(plan.view(), job, agent, used);
      if (reason != null && Destinations.hasRoomElsewhere(plan, job)) {
        offer(
            plan,
            ActionKey.of(ActionKey.Kind.EVICT, job.id()),
            new HealthEvent.TasksEvicted(job.id(), job.attemptNumber(), id, reason));
      }
    }
  }

  private static @Nullable String whyToLeave(
      LeaderView view, JobState job, AgentState agent, Set<AgentId> used) {
    for (Finding finding : view.diagnosis().of(agent)) {
      boolean unwanted = agent.drain() != null || (view.diagnosis().acts() && agent.bars(job.id()));
      if (unwanted && finding.isSick() && harms(view, finding, job, used)) {
        return "agent " + agent.id() + " is sick: " + finding.evidence();
      }
    }
    Drain drain = agent.drain();
    return drain != null && view.troubles().storeTrouble().isEmpty() && cannotTakeCut(job, drain)
        ? "agent " + agent.id() + " is drained, and the job completes no checkpoint there"
        : null;
  }

  /** A job that uses none of an agent's failed links does not notice them. */
  private static boolean harms(LeaderView view, Finding finding, JobState job, Set<AgentId> used) {
    if (finding.symptom() != Symptom.LINKS) {
      return finding.job() == Exclusion.ALL_JOBS || finding.job() == job.id().value();
    }
    return view.diagnosis().links().stream()
        .anyMatch(
            link ->
                used.contains(new AgentId(link.from())) && used.contains(new AgentId(link.to())));
  }

  private static boolean cannotTakeCut(JobState job, Drain drain) {
    int failures = 0;
    for (CheckpointState checkpoint : job.checkpoints().all().descendingValues()) {
      if (checkpoint.status().isUnfinished() || !checkpoint.kind().isProgress()) {
        continue;
      }
      AbortReason abort = checkpoint.abort();
      if (abort == null
          || !abort.isFailure()
          || !job.isLiveAttempt(checkpoint.attempt())
          || checkpoint.requestedWallMillis() + checkpoint.durationMillis() < drain.wallMillis()) {
        return false;
      }
      if (abort == AbortReason.TIMEOUT || ++failures >= FAILED_CUTS) {
        return true;
      }
    }
    return false;
  }

  /** This failure is the job's own, so it uses up a restart. */
  private static void failIfStuck(
      Plan.Builder plan, JobState job, int task, TaskCounters counters) {
    AttemptState attempt = job.attempt();
    JobGraph graph = job.spec().graph();
    TaskCounters.Still still = counters.still();
    if (job.policy().get(Setting.RESTART_STUCK_TASKS) == 1
        && still.stuckMillis() >= job.policy().get(Setting.TIMEOUT_MILLIS)
        && plan.view().troubles().storeTrouble().isEmpty()
        && attempt != null
        && counters.attempt() > 0
        && graph.hasTask(task)
        && attempt.has(new Attempt(counters.attempt()), task, graph)) {
      String reason = "it was stuck in " + still.stuckIn() + " for a whole checkpoint timeout";
      offer(
          plan,
          ActionKey.of(ActionKey.Kind.EVICT, job.id()),
          new JobEvent.TaskStatusUpdate(
              job.id(),
              new Attempt(counters.attempt()),
              task,
              TaskPhase.FAILED,
              CheckpointId.NONE,
              PrivateText.of(reason, List.of(0, reason.length()))));
    }
  }

  private static void offer(Plan.Builder plan, ActionKey key, Event event) {
    if (!plan.isBegun(key)) {
      plan.offer(new Action.Propose(key, event));
    }
  }
}
