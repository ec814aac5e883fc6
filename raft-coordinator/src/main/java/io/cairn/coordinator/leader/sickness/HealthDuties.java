package io.cairn.coordinator.leader.sickness;

import io.cairn.coordinator.leader.agents.AgentSigns;
import io.cairn.coordinator.leader.plan.Action;
import io.cairn.coordinator.leader.plan.ActionKey;
import io.cairn.coordinator.leader.plan.Destinations;
import io.cairn.coordinator.leader.plan.LeaderView;
import io.cairn.coordinator.leader.plan.Plan;
import io.cairn.coordinator.leader.plan.Suspects;
import io.cairn.coordinator.progress.TaskCounters;
import io.cairn.coordinator.protocol.AbortReason;
import io.cairn.coordinator.protocol.CheckpointState;
import io.cairn.coordinator.protocol.value.Attempt;
import io.cairn.coordinator.protocol.value.CheckpointId;
import io.cairn.coordinator.sickness.Finding;
import io.cairn.coordinator.state.event.Event;
import io.cairn.coordinator.state.event.HealthEvent;
import io.cairn.coordinator.state.event.JobEvent;
import io.cairn.coordinator.state.event.TimelineEvent;
import io.cairn.coordinator.state.graph.JobGraph;
import io.cairn.coordinator.state.member.Exclusion;
import io.cairn.coordinator.state.member.Symptom;
import io.cairn.coordinator.state.model.AgentState;
import io.cairn.coordinator.state.model.AttemptState;
import io.cairn.coordinator.state.model.ClusterState;
import io.cairn.coordinator.state.model.JobState;
import io.cairn.coordinator.state.model.Placement;
import io.cairn.coordinator.state.model.TimelineEntry;
import io.cairn.coordinator.state.rules.agents.ExclusionRules;
import io.cairn.coordinator.state.rules.slots.Slots;
import io.cairn.coordinator.state.setting.Setting;
import io.cairn.coordinator.state.value.AgentId;
import io.cairn.coordinator.state.value.JobId;
import io.cairn.coordinator.state.value.RuleLevel;
import io.cairn.coordinator.state.value.TaskPhase;
import io.cairn.process.text.PrivateText;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Acts on the {@code Diagnosis}. It excludes sick agents and readmits them, evicts tasks that
 * cannot leave by a checkpoint, and fails tasks that are stuck in their job's code. Where it does
 * not act although an agent is sick, it tells the timeline why.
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
      if (agent.drain() != null
          || view.diagnosis().of(agent).stream().anyMatch(Finding::isSick)
          || view.diagnosis().fallbacks().values().stream()
              .anyMatch(one -> one.futile().contains(agent.id()))) {
        toLeave.put(agent.id(), agent);
      }
    }
    view.diagnosis().exits().forEach((process, obstacle) -> explainExit(plan, process, obstacle));
    for (JobState job : view.state().jobs().values()) {
      Map<Integer, TaskCounters> stuck = view.diagnosis().stuck().getOrDefault(job.id(), Map.of());
      if (!(toLeave.isEmpty() && stuck.isEmpty()) && job.status().hasLiveAttempt()) {
        String obstacle = ExclusionRules.whyNotToRestart(job);
        evict(plan, job, toLeave, obstacle);
        if (obstacle == null) {
          stuck.forEach((task, counters) -> failIfStuck(plan, job, task, counters));
        }
      }
    }
  }

  private static void explainExit(Plan.Builder plan, Placement process, String obstacle) {
    AgentState agent = plan.view().state().agent(process.agent());
    AgentSigns.Exit wish = agent == null ? null : plan.view().signs(agent).exit();
    if (wish != null) {
      JobState job = wish.job() > 0 ? plan.view().state().job(new JobId(wish.job())) : null;
      String cause =
          job == null ? wish.why() : "a cancelled task of " + job.spec().name() + " does not end";
      String text =
          obstacle.isEmpty()
              ? "restarts by its own choice, because " + cause
              : "wishes to restart, but waits, because " + obstacle;
      remark(plan, "", process.agent(), text);
    }
  }

  /** Excludes one agent at a time, because each exclusion counts towards the bound of the next. */
  private static void exclude(Plan.Builder plan, AgentState agent) {
    LeaderView view = plan.view();
    for (Finding finding : view.diagnosis().of(agent)) {
      if (finding.symptom() == Symptom.RESOURCES
          || finding.grade() == Finding.Grade.DOUBTFUL
          || !view.diagnosis().acts()) {
        continue;
      }
      HealthEvent.AgentExcluded event = exclusionFor(agent, finding);
      boolean justified = finding.isSick() && !finding.better().isEmpty();
      if (justified && ExclusionRules.mayExclude(view.state(), event, view.elapsedMillis())) {
        offer(plan, ActionKey.of(ActionKey.Kind.EXCLUDE), event);
      } else if (agent.activeExclusions().isEmpty() && !isOutage(view, finding)) {
        String why =
            !justified
                ? "too few agents of its pool have shown that they lack this trouble"
                : ExclusionRules.exceedsShare(view.state(), agent.pool(), event)
                    ? "too few agents of its pool would remain"
                    : "a user has just readmitted it";
        remark(
            plan,
            "",
            agent.id(),
            "is not excluded (" + finding.symptom().word() + "), because " + why);
      }
    }
  }

  /** An outage of the store or the network has its own alarm, and needs no line for each agent. */
  private static boolean isOutage(LeaderView view, Finding finding) {
    return !finding.isSick()
        && (finding.symptom() == Symptom.LINKS || !view.troubles().storeTrouble().isEmpty());
  }

  private static HealthEvent.AgentExcluded exclusionFor(AgentState agent, Finding finding) {
    return new HealthEvent.AgentExcluded(
        agent.id(), finding.job(), finding.symptom(), finding.evidence());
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

  /** Why a job should leave an agent, and which other agents have shown that they are better. */
  private record Departure(String reason, Predicate<AgentState> proof) {}

  private static void evict(
      Plan.Builder plan,
      JobState job,
      Map<AgentId, AgentState> toLeave,
      @Nullable String obstacle) {
    Set<AgentId> used = new LinkedHashSet<>();
    Slots.of(job).forEach(place -> used.add(place.agent()));
    for (AgentId id : used) {
      AgentState agent = toLeave.get(id);
      Departure departure = agent == null ? null : whyToLeave(plan.view(), job, agent, used);
      if (agent == null || departure == null) {
        continue;
      }
      if (obstacle == null && Destinations.hasBetterPlace(plan, job, agent, departure.proof())) {
        offer(
            plan,
            ActionKey.of(ActionKey.Kind.EVICT, job.id()),
            new HealthEvent.TasksEvicted(job.id(), job.attemptNumber(), id, departure.reason()));
      } else {
        String why = obstacle != null ? obstacle : "no better agent of its pool has room for it";
        remark(plan, job.spec().name(), id, "stays on " + id + ", because " + why);
      }
    }
  }

  private static @Nullable Departure whyToLeave(
      LeaderView view, JobState job, AgentState agent, Set<AgentId> used) {
    for (Finding finding : view.diagnosis().of(agent)) {
      if (finding.isSick()
          && isUnwanted(view, job, agent, finding)
          && harms(view, finding, job, used)) {
        return new Departure(
            "agent " + agent.id() + " is sick: " + finding.evidence(),
            other -> finding.better().contains(other.id().value()));
      }
    }
    if (view.diagnosis().isFutile(agent.id(), job.id())) {
      return new Departure(
          "it completes no checkpoint on agent " + agent.id() + ", unlike on the sick agent before",
          other -> true);
    }
    Long drainedMillis = view.diagnosis().drainedMillis().get(agent.id());
    return drainedMillis != null
            && agent.drain() != null
            && view.troubles().storeTrouble().isEmpty()
            && cannotTakeCut(job, drainedMillis)
        ? new Departure(
            "agent " + agent.id() + " is drained, and the job completes no checkpoint there",
            other -> true)
        : null;
  }

  /** A measured fault counts even if suspicions about the other agents prevent its exclusion. */
  private static boolean isUnwanted(
      LeaderView view, JobState job, AgentState agent, Finding finding) {
    if (agent.drain() != null || !view.diagnosis().acts()) {
      return agent.drain() != null;
    }
    if (finding.symptom() == Symptom.RESOURCES) {
      return Suspects.suffers(job);
    }
    return agent.bars(job.id())
        || (finding.isFault()
            && ExclusionRules.exceedsShare(
                view.state(), agent.pool(), exclusionFor(agent, finding)));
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

  private static boolean cannotTakeCut(JobState job, long drainedMillis) {
    int failures = 0;
    for (CheckpointState checkpoint : job.checkpoints().all().descendingValues()) {
      if (checkpoint.status().isUnfinished() || !checkpoint.kind().isProgress()) {
        continue;
      }
      AbortReason abort = checkpoint.abort();
      if (abort == null
          || !abort.isFailure()
          || !job.isLiveAttempt(checkpoint.attempt())
          || checkpoint.endedElapsedMillis() < drainedMillis) {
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

  /** The timeline itself remembers what has been said, so a new leader does not repeat it. */
  private static void remark(Plan.Builder plan, String job, AgentId agent, String text) {
    ClusterState state = plan.view().state();
    ActionKey key = ActionKey.of(ActionKey.Kind.REMARK);
    if (state.hasLevel(RuleLevel.CAREFUL_HEALING) && !plan.isBegun(key)) {
      TimelineEntry entry =
          TimelineEntry.of(state.wallMillis(), TimelineEntry.Kind.AGENT, text)
              .withJob(job)
              .withMember(agent.value());
      if (!state.timeline().hasRecently(entry)) {
        offer(plan, key, TimelineEvent.AlarmChanged.remark(job, agent.value(), text));
      }
    }
  }

  private static void offer(Plan.Builder plan, ActionKey key, Event event) {
    if (!plan.isBegun(key)) {
      plan.offer(new Action.Propose(key, event));
    }
  }
}
