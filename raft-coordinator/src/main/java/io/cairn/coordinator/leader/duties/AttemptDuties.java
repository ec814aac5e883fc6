package io.cairn.coordinator.leader.duties;

import io.cairn.coordinator.leader.placement.Homes;
import io.cairn.coordinator.leader.placement.RestartPause;
import io.cairn.coordinator.leader.placement.TaskPlacement;
import io.cairn.coordinator.leader.plan.Action;
import io.cairn.coordinator.leader.plan.ActionKey;
import io.cairn.coordinator.leader.plan.Destinations;
import io.cairn.coordinator.leader.plan.LeaderView;
import io.cairn.coordinator.leader.plan.Move;
import io.cairn.coordinator.leader.plan.Plan;
import io.cairn.coordinator.protocol.CheckpointState;
import io.cairn.coordinator.protocol.CheckpointStatus;
import io.cairn.coordinator.protocol.GivenUp;
import io.cairn.coordinator.protocol.value.Attempt;
import io.cairn.coordinator.state.event.Event;
import io.cairn.coordinator.state.event.JobEvent;
import io.cairn.coordinator.state.graph.JobGraph;
import io.cairn.coordinator.state.model.AgentState;
import io.cairn.coordinator.state.model.AttemptState;
import io.cairn.coordinator.state.model.JobState;
import io.cairn.coordinator.state.model.JobStatus;
import io.cairn.coordinator.state.model.Placement;
import io.cairn.coordinator.state.rules.attempts.HoldRules;
import io.cairn.coordinator.state.rules.slots.Slots;
import io.cairn.coordinator.state.value.AgentId;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Plans the start of {@linkplain Attempt attempts}. A waiting job gets a new attempt when five
 * conditions hold: its restart delay is over, none of its checkpoints is COMMITTING, the store
 * shows what it has given up, no agent is in doubt, no older attempt can still write to a sink
 * without fencing, and there are enough slots.
 *
 * <p>An agent is in doubt if it is REGISTERED but this leader gets no messages from it. Waiting for
 * such an agent is worthwhile, because it may reconnect with its tasks' local state. The wait is
 * short, because otherwise the agent is declared lost when its lease expires. A job that restarts
 * after the loss of an agent waits only for agents that have its state.
 *
 * <p>A job has the status HELD if it cannot restart, for example because files of its checkpoint
 * are lost. Such a job is restarted when an agent that has a local copy of the state comes back. A
 * job that is held because it kills its agents waits for a user.
 */
public final class AttemptDuties {
  /**
   * How often to check whether an agent in doubt has connected, or an older attempt has ended.
   * Polling is needed because neither is an event in the log.
   */
  private static final long DOUBT_POLL_MILLIS = 50;

  private AttemptDuties() {}

  public static void plan(Plan.Builder plan, JobState job) {
    boolean held = job.status() == JobStatus.HELD;
    if (held ? job.budget().killsAgents() : holdsForKills(plan, job)) {
      return;
    }
    boolean wanted = job.status() == JobStatus.SUBMITTED || job.status() == JobStatus.RESTARTING;
    boolean kept = (held || wanted) && plan.view().isKept(job);
    if (!(wanted || (held && kept))
        || isCommitting(job)
        || awaitsMark(plan, job)
        || !plan.isDue(RestartPause.dueElapsedMillis(plan.view(), job))) {
      return;
    }
    if (plan.startingPools().contains(job.pool())) {
      return; // The jobs of a pool start one by one, because each must know where the others run.
    }
    if (plan.shares().missingToStart(job) > 0) {
      return;
    }
    if (isAnyInDoubt(plan.view(), job) || plan.view().hasUnfencedPredecessor(job)) {
      plan.wakeIn(DOUBT_POLL_MILLIS);
      return;
    }
    (plan.suspects().all().contains(job.id())
            ? plan.suspects().place(job, agents -> place(plan, job, agents, kept))
            : place(plan, job, plan.view().available(job), kept))
        .filter(
            placement ->
                held
                    ? hasNewCopy(plan.view(), job, placement)
                    : !Destinations.expectsBetter(plan, job, placement))
        .ifPresent(placement -> start(plan, job, placement));
  }

  private static void start(Plan.Builder plan, JobState job, List<Placement> placement) {
    Event event =
        job.status() == JobStatus.HELD
            ? new JobEvent.RestartJob(HoldRules.copyRequest(job), job.id(), "cairn")
            : new JobEvent.StartAttempt(
                job.id(), job.attemptNumber(), job.newestCompleted(), placement);
    if (plan.offer(new Action.Propose(ActionKey.of(ActionKey.Kind.START, job.id()), event))) {
      plan.startingPools().add(job.pool());
    }
  }

  /**
   * Holds a job that keeps killing its agents, instead of restarting it. A new version that does so
   * is rolled back by the rules of upgrades.
   */
  private static boolean holdsForKills(Plan.Builder plan, JobState job) {
    if (job.status() != JobStatus.RESTARTING || job.versions().starting() != null) {
      return false;
    }
    Optional<String> evidence = plan.suspects().verdict(job);
    if (evidence.isPresent() && job.unfinished().isEmpty()) {
      plan.offer(
          new Action.Propose(
              ActionKey.of(ActionKey.Kind.START, job.id()),
              new JobEvent.JobHeld(job.id(), job.attemptNumber(), evidence.get())));
    }
    return evidence.isPresent();
  }

  /**
   * Places the job's tasks on the healthiest agents. Health does not count if files of the
   * checkpoint are lost or damaged, because an agent's copy of the state may then be the only one.
   */
  private static Optional<List<Placement>> place(
      Plan.Builder plan, JobState job, List<AgentState> present, boolean kept) {
    LeaderView view = plan.view();
    Set<AgentId> avoided = plan.suspects().avoidedBy(job);
    return kept && HoldRules.needsCopy(view.state(), job)
        ? placeOn(view, job, present)
        : view.diagnosis().place(job.id(), present, avoided, agents -> placeOn(view, job, agents));
  }

  private static Optional<List<Placement>> placeOn(
      LeaderView view, JobState job, List<AgentState> agents) {
    JobGraph graph = job.spec().graph();
    Move move = view.preparations().moves().get(job.id());
    AttemptState attempt = job.attempt();
    boolean failed = job.budget().failuresInRow() > 0;
    boolean drained = attempt != null && attempt.relocating();
    // After an upgrade or its rollback, the tasks stay with their state.
    boolean upgraded = job.versions().of(job.attemptNumber()) != null;
    boolean even = job.scale().unproven() || !(failed || drained || upgraded);
    Map<Integer, Homes.Home> homes =
        move != null && move.graph().equals(graph) && !failed
            ? Homes.of(move.placement(), Slots.chains(view.state(), graph))
            : Homes.of(view, job, graph, agents, even);
    return TaskPlacement.place(view, job, graph, agents, homes);
  }

  /** Returns whether the job must wait until an agent has either connected or been lost. */
  static boolean isAnyInDoubt(LeaderView view, JobState job) {
    AttemptState attempt = job.attempt();
    Set<AgentId> needed = null;
    if (attempt != null
        && view.preparations().informed()
        && RestartPause.followsLostAgent(view.state(), job)) {
      needed = new HashSet<>(view.preparations().standbysOf(job.id()).values());
      for (Placement place : attempt.placement()) {
        needed.add(place.agent());
      }
    }
    for (AgentState agent : view.state().agents().values()) {
      if (agent.mayHostMore()
          && agent.serves(job)
          && !view.isPresent(agent)
          && (needed == null || needed.contains(agent.id()))) {
        return true;
      }
    }
    return false;
  }

  /** Returns whether the placement moves any task to an agent that has a copy of its state. */
  private static boolean hasNewCopy(LeaderView view, JobState job, List<Placement> placement) {
    AttemptState attempt = job.attempt();
    List<Placement> last = attempt == null ? List.of() : attempt.placement();
    for (int task = 0; task < Math.min(last.size(), placement.size()); task++) {
      AgentId agent = placement.get(task).agent();
      if (!last.get(task).agent().equals(agent) && view.keeps(job, agent, task)) {
        return true;
      }
    }
    return false;
  }

  private static boolean isCommitting(JobState job) {
    for (CheckpointState open : job.unfinished()) {
      if (open.status() == CheckpointStatus.COMMITTING && open.kind().isProgress()) {
        return true;
      }
    }
    return false;
  }

  /**
   * The attempt rolls back the output of the checkpoints that the job has given up. If the cluster
   * were lost afterwards, a restore from the store must not choose one of them.
   */
  private static boolean awaitsMark(Plan.Builder plan, JobState job) {
    GivenUp due = GivenUp.byNextAttempt(job.checkpoints()).orElse(null);
    if (due == null || due.equals(plan.memory().marked().get(job.id()))) {
      return false;
    }
    plan.offer(new Action.Mark(ActionKey.of(ActionKey.Kind.MARK, job.id()), job.id(), due));
    return true;
  }
}
