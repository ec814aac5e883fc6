package io.cairn.coordinator.state.rules.agents;

import io.cairn.coordinator.protocol.AbortCause;
import io.cairn.coordinator.protocol.AbortReason;
import io.cairn.coordinator.state.event.AgentEvent;
import io.cairn.coordinator.state.model.AgentState;
import io.cairn.coordinator.state.model.AgentStatus;
import io.cairn.coordinator.state.model.ClusterState;
import io.cairn.coordinator.state.model.JobState;
import io.cairn.coordinator.state.model.Outcome;
import io.cairn.coordinator.state.model.Placement;
import io.cairn.coordinator.state.model.UnfencedJobs;
import io.cairn.coordinator.state.rules.Verdict;
import io.cairn.coordinator.state.rules.attempts.RegionRules;
import io.cairn.coordinator.state.rules.slots.Slots;
import io.cairn.coordinator.state.setting.SalvageWait;
import io.cairn.coordinator.state.value.Incarnation;
import io.cairn.coordinator.state.value.RuleLevel;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.IntPredicate;
import java.util.stream.StreamSupport;
import org.jspecify.annotations.Nullable;

/**
 * The rules for the registration, loss and removal of agents. An agent is a worker process that
 * runs tasks.
 */
public final class AgentRules {
  /** The maximum number of agents in the cluster. */
  static final int MAX_AGENTS = 1_000;

  /** The maximum number of slots per agent. */
  static final int MAX_SLOTS = 10_000;

  private static final int MAX_PORT = 65_535;

  private AgentRules() {}

  public static Verdict register(ClusterState state, AgentEvent.RegisterAgent event) {
    if (event.dataPort() < 1 || event.dataPort() > MAX_PORT || event.dataHost().isEmpty()) {
      return Verdict.invalid(
          state,
          "agent "
              + event.agent()
              + " gives no data address: host '"
              + event.dataHost()
              + "', port "
              + event.dataPort());
    }
    if (event.slots() < 1 || event.slots() > MAX_SLOTS || event.nonce().isEmpty()) {
      return Verdict.invalid(
          state,
          "agent "
              + event.agent()
              + " needs a nonce and 1 to "
              + MAX_SLOTS
              + " slots, has "
              + event.slots());
    }
    AgentState known = state.agent(event.agent());
    if (known == null) {
      ClusterState roomy = makeRoom(state);
      return roomy.agents().size() >= MAX_AGENTS
          ? Verdict.rejected(state, Outcome.Code.LIMIT, "the cluster has " + MAX_AGENTS + " agents")
          : grant(roomy, event, List.of(), null);
    }
    if (known.nonce().equals(event.nonce())) {
      AgentState back =
          known.status() == AgentStatus.REGISTERED
              ? known
              : known.withStatus(AgentStatus.REGISTERED).withStopping(false);
      // Both are missing if a coordinator of an older release logged the first registration.
      AgentState zoned = back.withZone(event.zone()).withNamedPool(event.pool());
      ClusterState next = zoned.equals(known) ? state : state.withAgent(zoned);
      return Verdict.accepted(KillRules.survived(next, known), known.incarnation().value());
    }
    if (known.fencedNonces().contains(event.nonce())) {
      return Verdict.rejected(
          state,
          Outcome.Code.FENCED,
          "agent " + event.agent() + " has a newer incarnation " + known.incarnation());
    }
    return replace(state, known, event);
  }

  /**
   * Removes the lost agent that was started first, if the cluster is full. Where each new machine
   * has a new id, lost agents would otherwise fill the cluster in the end, and keep new ones out.
   */
  private static ClusterState makeRoom(ClusterState state) {
    if (state.agents().size() < MAX_AGENTS || !state.hasLevel(RuleLevel.FORGOTTEN_AGENTS)) {
      return state;
    }
    return StreamSupport.stream(state.agents().values().spliterator(), false)
        .filter(agent -> agent.status() == AgentStatus.LOST)
        .min(Comparator.comparing(AgentState::incarnation))
        .map(agent -> state.withAgents(state.agents().minus(agent.id())))
        .orElse(state);
  }

  private static Verdict replace(
      ClusterState state, AgentState known, AgentEvent.RegisterAgent event) {
    List<String> fenced = new ArrayList<>(known.fencedNonces());
    fenced.add(known.nonce());
    int surplus = Math.max(0, fenced.size() - AgentState.MAX_FENCED);
    String reason = "agent " + known.id() + " was started again";
    ClusterState lost = failJobsOn(state, known, reason, event.salvage());
    return grant(lost, event, fenced.subList(surplus, fenced.size()), known);
  }

  private static Verdict grant(
      ClusterState state,
      AgentEvent.RegisterAgent event,
      List<String> fenced,
      @Nullable AgentState before) {
    Incarnation granted = new Incarnation(state.lastIncarnation() + 1);
    AgentState agent =
        new AgentState(
            event.agent(),
            granted,
            AgentStatus.REGISTERED,
            event.nonce(),
            event.dataHost(),
            event.dataPort(),
            event.slots(),
            fenced,
            before == null ? null : before.drain(),
            0,
            event.zone(),
            false,
            before == null ? List.of() : before.exclusions(),
            event.pool(),
            UnfencedJobs.NONE);
    return Verdict.accepted(state.withAgent(agent), granted.value());
  }

  public static Verdict unfenced(ClusterState state, AgentEvent.UnfencedSinksSeen event) {
    AgentState agent = state.agent(event.agent());
    return agent == null || !agent.incarnation().equals(event.incarnation())
        ? Verdict.ignored(state, "agent " + event.agent() + " has another incarnation")
        : Verdict.accepted(state.withAgent(agent.withUnfenced(event.jobs())));
  }

  /** Drains an incarnation that has been told to stop. The agent's next one is not drained. */
  public static Verdict stopping(ClusterState state, AgentEvent.AgentStopping event) {
    AgentState known = state.agent(event.agent());
    if (known == null || !known.incarnation().equals(event.incarnation())) {
      return Verdict.ignored(state, "not the agent's newest incarnation");
    }
    return known.status() == AgentStatus.LOST || known.stopping()
        ? Verdict.ignored(state, "the agent is stopping or lost already")
        : Verdict.accepted(state.withAgent(known.withStopping(true)));
  }

  public static Verdict lost(ClusterState state, AgentEvent.AgentLost event) {
    AgentState known = state.agent(event.agent());
    if (known == null || !known.incarnation().equals(event.incarnation())) {
      return Verdict.ignored(state, "not the agent's newest incarnation");
    }
    if (known.status() == AgentStatus.LOST) {
      return Verdict.ignored(state, "the agent is lost already");
    }
    boolean orderly = known.stopping() && Slots.jobsOn(state, known).isEmpty();
    ClusterState marked = state.withAgent(known.withStatus(AgentStatus.LOST).withStopping(orderly));
    String reason = "agent " + known.id() + (event.stopped() ? " was stopped" : " was lost");
    return Verdict.accepted(failJobsOn(marked, known, reason, event.salvage()));
  }

  /**
   * Removes a lost agent. Its jobs were already restarted when it was lost. If it comes back, it
   * registers as a new agent.
   */
  public static Verdict remove(ClusterState state, AgentEvent.AgentRemoved event) {
    AgentState known = state.agent(event.agent());
    if (known == null) {
      return Verdict.notFound(state, "no agent " + event.agent());
    }
    return known.status() == AgentStatus.LOST
        ? Verdict.accepted(state.withAgents(state.agents().minus(known.id())))
        : Verdict.conflict(
            state, "agent " + known.id() + " is here; drain it and end its process first");
  }

  private static ClusterState failJobsOn(
      ClusterState state, AgentState agent, String reason, SalvageWait salvage) {
    AbortCause cause = AbortCause.of(AbortReason.TASK_LOST, reason);
    ClusterState next = state;
    for (JobState job : state.jobs().values()) {
      List<Placement> places = Slots.of(job);
      Placement gone = new Placement(agent.id(), agent.incarnation());
      if (places.contains(gone)) {
        IntPredicate failed = task -> places.get(task).equals(gone);
        boolean live = job.status().hasLiveAttempt();
        next =
            live
                ? RegionRules.fail(next, job, failed, cause, salvage)
                : RegionRules.failMore(next, job, failed);
      }
    }
    return next;
  }
}
