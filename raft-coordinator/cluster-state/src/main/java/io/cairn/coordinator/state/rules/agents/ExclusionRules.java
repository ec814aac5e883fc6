package io.cairn.coordinator.state.rules.agents;

import io.cairn.coordinator.protocol.AbortCause;
import io.cairn.coordinator.protocol.AbortReason;
import io.cairn.coordinator.protocol.CheckpointState;
import io.cairn.coordinator.state.event.HealthEvent;
import io.cairn.coordinator.state.member.Exclusion;
import io.cairn.coordinator.state.model.AgentState;
import io.cairn.coordinator.state.model.AgentStatus;
import io.cairn.coordinator.state.model.ClusterState;
import io.cairn.coordinator.state.model.JobState;
import io.cairn.coordinator.state.model.Placement;
import io.cairn.coordinator.state.rules.Verdict;
import io.cairn.coordinator.state.rules.attempts.RegionRules;
import io.cairn.coordinator.state.rules.jobs.JobRules;
import io.cairn.coordinator.state.rules.slots.Slots;
import io.cairn.coordinator.state.setting.CheckpointSchedule;
import io.cairn.coordinator.state.setting.SalvageWait;
import io.cairn.coordinator.state.setting.Setting;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntPredicate;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * The rules for {@linkplain Exclusion excluding} a sick agent, and for evicting its tasks. The
 * leader judges which agent is sick. These rules bound what a wrong judgement can cost.
 */
public final class ExclusionRules {
  /** An agent that is excluded again within this time has relapsed. */
  static final long RELAPSE_MILLIS = 3_600_000;

  /** After a user has lifted an exclusion, the agent has this long to show that it is healthy. */
  static final long GRACE_MILLIS = 30_000;

  /** The most exclusions for single jobs. 1,000 agents need at most 10 MB for them. */
  static final int MAX_PER_AGENT = 16;

  /** At most one in so many agents is excluded on suspicion. One agent always may be. */
  private static final int SUSPECTED_ONE_IN = 3;

  private ExclusionRules() {}

  /**
   * Returns whether the agent may be excluded at this time. One agent of its pool always remains
   * for the job, and suspicions exclude only a share of the agents.
   */
  public static boolean mayExclude(
      ClusterState state, HealthEvent.AgentExcluded event, long elapsedMillis) {
    AgentState agent = state.agent(event.agent());
    if (agent == null
        || agent.status() != AgentStatus.REGISTERED
        || agent.isExcluded()
        || event.job() < 0
        || (event.job() != Exclusion.ALL_JOBS
            && agent.activeExclusions().size() >= MAX_PER_AGENT)) {
      return false;
    }
    Exclusion last = agent.exclusion(event.job());
    return !isCurrent(last, elapsedMillis) && !exceedsShare(state, agent.pool(), event);
  }

  /** Returns whether an exclusion is active, or a user has only just lifted it. */
  public static boolean isCurrent(@Nullable Exclusion last, long elapsedMillis) {
    return last != null
        && (last.isActive()
            || (last.status() == Exclusion.Status.LIFTED
                && elapsedMillis - last.sinceElapsedMillis() < GRACE_MILLIS));
  }

  /** Returns whether this exclusion would leave too few agents of the pool. */
  public static boolean exceedsShare(
      ClusterState state, String pool, HealthEvent.AgentExcluded event) {
    int agents = 0;
    int excluded = 1;
    int suspected = 1;
    for (AgentState agent : state.agents().values()) {
      if (agent.status() == AgentStatus.REGISTERED && agent.pool().equals(pool)) {
        agents++;
        List<Exclusion> barring =
            agent.activeExclusions().stream()
                .filter(one -> one.job() == Exclusion.ALL_JOBS || one.job() == event.job())
                .toList();
        excluded += barring.isEmpty() ? 0 : 1;
        suspected += barring.stream().allMatch(one -> one.symptom().isProbed()) ? 0 : 1;
      }
    }
    return excluded >= agents
        || (!event.symptom().isProbed() && suspected > Math.max(1, agents / SUSPECTED_ONE_IN));
  }

  public static Verdict exclude(ClusterState state, HealthEvent.AgentExcluded event) {
    AgentState agent = state.agent(event.agent());
    if (agent == null || !mayExclude(state, event, state.elapsedMillis())) {
      return Verdict.ignored(state, "the agent may not be excluded now");
    }
    List<Exclusion> all = new ArrayList<>(agent.exclusions());
    all.removeIf(old -> old.job() == event.job());
    if (all.size() > MAX_PER_AGENT) {
      all.removeIf(old -> !old.isActive() && old.job() != Exclusion.ALL_JOBS);
    }
    all.add(
        new Exclusion(
            event.job(),
            event.symptom(),
            event.evidence(),
            relapses(state, agent.exclusion(event.job())),
            Exclusion.Status.ACTIVE,
            state.elapsedMillis(),
            state.wallMillis()));
    return Verdict.accepted(state.withAgent(agent.withExclusions(all)));
  }

  private static int relapses(ClusterState state, @Nullable Exclusion last) {
    return last != null
            && last.status() == Exclusion.Status.SERVED
            && state.elapsedMillis() - last.sinceElapsedMillis() < RELAPSE_MILLIS
        ? Math.min(Exclusion.MAX_RELAPSES, last.relapses() + 1)
        : 0;
  }

  public static Verdict served(ClusterState state, HealthEvent.ExclusionServed event) {
    AgentState agent = state.agent(event.agent());
    Exclusion exclusion = agent == null ? null : agent.exclusion(event.job());
    return agent == null || exclusion == null || !exclusion.isActive()
        ? Verdict.ignored(state, "there is no such exclusion")
        : end(state, agent, exclusion::equals, Exclusion.Status.SERVED);
  }

  public static Verdict readmit(ClusterState state, HealthEvent.AgentReadmitted event) {
    AgentState agent = state.agent(event.agent());
    return agent == null
        ? Verdict.notFound(state, "no agent " + event.agent())
        : end(
            state, agent, old -> old.status() != Exclusion.Status.LIFTED, Exclusion.Status.LIFTED);
  }

  private static Verdict end(
      ClusterState state, AgentState agent, Predicate<Exclusion> which, Exclusion.Status how) {
    List<Exclusion> all = new ArrayList<>(agent.exclusions());
    all.replaceAll(
        old ->
            which.test(old)
                ? new Exclusion(
                    old.job(),
                    old.symptom(),
                    old.evidence(),
                    old.relapses(),
                    how,
                    state.elapsedMillis(),
                    state.wallMillis())
                : old);
    return Verdict.accepted(state.withAgent(agent.withExclusions(all)));
  }

  /** Returns why the cluster must not restart this job by itself, or null if it may. */
  public static @Nullable String whyNotToRestart(JobState job) {
    if (job.policy().get(Setting.MAX_RESTARTS) == 0) {
      return "it forbids restarts";
    }
    if (job.schedule().mode() != CheckpointSchedule.Mode.ON) {
      return "it takes no checkpoints, and would lose its state";
    }
    CheckpointState newest = job.checkpoint(job.newestCompleted());
    return newest != null && job.files().lacks(newest.segments())
        ? "files of its newest checkpoint are lost"
        : null;
  }

  /** Fails the tasks as the loss of their agent would. No salvage waits for a sick agent. */
  public static Verdict evict(ClusterState state, HealthEvent.TasksEvicted event) {
    JobState job = state.job(event.job());
    if (job == null || !job.isLiveAttempt(event.attempt())) {
      return Verdict.ignored(state, "attempt " + event.attempt() + " is not live");
    }
    List<Placement> places = Slots.of(job);
    IntPredicate evicted = task -> places.get(task).agent().equals(event.agent());
    if (whyNotToRestart(job) != null || IntStream.range(0, places.size()).noneMatch(evicted)) {
      return Verdict.ignored(state, "the job has no task there that may be restarted");
    }
    JobState excused = JobRules.excusedIf(true, state, job);
    AbortCause cause = AbortCause.of(AbortReason.TASK_LOST, event.reason());
    return Verdict.accepted(
        RegionRules.fail(state.with(excused), excused, evicted, cause, SalvageWait.NONE));
  }
}
