package io.cairn.coordinator.state.rules.attempts;

import io.cairn.coordinator.protocol.CheckpointKind;
import io.cairn.coordinator.protocol.CheckpointState;
import io.cairn.coordinator.protocol.Decision;
import io.cairn.coordinator.protocol.Refusal;
import io.cairn.coordinator.protocol.StepResult;
import io.cairn.coordinator.protocol.value.Attempt;
import io.cairn.coordinator.state.event.JobEvent;
import io.cairn.coordinator.state.failure.RestartBudget;
import io.cairn.coordinator.state.model.AgentState;
import io.cairn.coordinator.state.model.AttemptState;
import io.cairn.coordinator.state.model.ClusterState;
import io.cairn.coordinator.state.model.JobCounters;
import io.cairn.coordinator.state.model.JobState;
import io.cairn.coordinator.state.model.JobStatus;
import io.cairn.coordinator.state.model.Outcome;
import io.cairn.coordinator.state.model.Placement;
import io.cairn.coordinator.state.rules.ProtocolSteps;
import io.cairn.coordinator.state.rules.Verdict;
import io.cairn.coordinator.state.rules.changes.SlotRules;
import io.cairn.coordinator.state.rules.slots.SlotShares;
import io.cairn.coordinator.state.rules.slots.Slots;
import io.cairn.coordinator.state.value.AgentId;
import io.cairn.coordinator.state.value.RuleLevel;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** The rules for starting an {@linkplain Attempt attempt} of a job. */
public final class AttemptRules {
  private AttemptRules() {}

  public static Verdict start(ClusterState state, JobEvent.StartAttempt event) {
    JobState job = state.existing(event.job());
    StepResult begin =
        ProtocolSteps.of(state, job, new Decision.BeginAttempt(event.expectedCompleted()));
    Verdict refusal = refuse(state, job, event, begin.refusal());
    if (refusal != null) {
      return refusal;
    }
    ClusterState ready = SlotRules.beforeStart(state);
    ClusterState cleared = ProtocolSteps.take(ready, ready.existing(job.id()), begin);
    JobState now = cleared.existing(job.id());
    boolean replacesLive = now.status().hasLiveAttempt();
    Attempt number = now.counters().lastAttempt().next();
    AttemptState attempt = deploying(now, number, event.placement());
    JobCounters counters = now.counters().withLastAttempt(number);
    if (!attempt.restoreFrom().isNone()) {
      counters = counters.plusRestore(state.wallMillis());
    }
    RestartBudget budget = now.budget();
    JobState next =
        now.withStatus(JobStatus.DEPLOYING)
            .withAttempt(attempt)
            .withCounters(replacesLive ? counters.plusRestart(state.elapsedMillis()) : counters)
            .withBudget(replacesLive ? budget.plusFailure() : budget);
    return Verdict.accepted(cleared.with(next), number.value());
  }

  /**
   * Creates the attempt. If the job is stopping with a savepoint and that savepoint has already
   * completed, the attempt only waits for the sinks to commit.
   */
  private static AttemptState deploying(JobState job, Attempt number, List<Placement> placement) {
    AttemptState before = job.attempt();
    if (before != null && before.isPartlyDown()) {
      return before.next(number, job.continuesFrom(), placement, job.spec().graph());
    }
    AttemptState fresh = AttemptState.deploying(number, job.continuesFrom(), placement);
    CheckpointState newest = job.checkpoint(job.newestCompleted());
    return newest != null && newest.kind() == CheckpointKind.FINAL_SAVEPOINT
        ? fresh.withFinalCompleted(newest.id())
        : fresh;
  }

  private static @Nullable Verdict refuse(
      ClusterState state, JobState job, JobEvent.StartAttempt event, @Nullable Refusal ofProtocol) {
    if (job.status().isEnded()) {
      return Verdict.rejected(state, Outcome.Code.STALE, job.id() + " has ended");
    }
    if (job.status() == JobStatus.HELD) {
      return Verdict.conflict(state, job.id() + " is held until a person decides");
    }
    if (job.status() == JobStatus.SALVAGING) {
      return Verdict.conflict(state, job.id() + " waits for a checkpoint to be salvaged");
    }
    if (!job.attemptNumber().equals(event.expectedAttempt())) {
      return Verdict.rejected(
          state,
          Outcome.Code.STALE,
          "attempt "
              + job.attemptNumber()
              + " exists, "
              + event.expectedAttempt()
              + " was expected");
    }
    if (ofProtocol != null && ofProtocol.reason() == Refusal.Reason.OUTDATED) {
      return Verdict.rejected(
          state,
          Outcome.Code.STALE,
          "checkpoint "
              + job.newestCompleted()
              + " is the newest completed, "
              + event.expectedCompleted()
              + " was expected");
    }
    if (ofProtocol != null) {
      return Verdict.conflict(
          state,
          "checkpoint " + ofProtocol.checkpoint() + " is COMMITTING; the attempt waits for it");
    }
    String misplaced = misplaced(state, job, event.placement());
    return misplaced == null ? null : Verdict.conflict(state, misplaced);
  }

  private static @Nullable String misplaced(
      ClusterState state, JobState job, List<Placement> placement) {
    int tasks = job.spec().graph().taskCount();
    if (placement.size() != tasks) {
      return "the placement has " + placement.size() + " tasks, the job has " + tasks;
    }
    List<Placement> running = job.status().hasLiveAttempt() ? List.of() : Slots.of(job);

    for (int task = 0; task < tasks; task++) {
      Placement place = placement.get(task);
      Placement now = running.isEmpty() ? Placement.NOWHERE : running.get(task);
      if (now.equals(place)) {
        continue; // a running task may stay even on an agent that is being drained
      }
      if (!now.equals(Placement.NOWHERE)) {
        return "task " + task + " runs on " + now.agent() + ", and is to go on there";
      }
      AgentState agent = state.agent(place.agent());
      if (agent == null || !agent.isRegisteredAs(place.incarnation())) {
        return "agent "
            + place.agent()
            + " is not registered as incarnation "
            + place.incarnation();
      }
      if (!agent.serves(job)) {
        return "agent " + place.agent() + " is not in the pool " + job.pool();
      }
    }
    return withoutSlots(state, job, placement);
  }

  private static @Nullable String withoutSlots(
      ClusterState state, JobState job, List<Placement> placement) {
    Map<AgentId, Integer> wanted = new TreeMap<>();
    for (Placement slot : Slots.taken(Slots.chains(state, job.spec().graph()), placement)) {
      wanted.merge(slot.agent(), 1, Integer::sum);
    }
    SlotShares shares = SlotShares.of(state);
    Map<AgentId, Integer> used = shares.takenExcept(job.id());
    for (Map.Entry<AgentId, Integer> entry : wanted.entrySet()) {
      AgentState agent = state.agent(entry.getKey());
      int free = agent == null ? 0 : agent.slots() - used.getOrDefault(entry.getKey(), 0);
      if (entry.getValue() > free) {
        return "agent "
            + entry.getKey()
            + " has "
            + free
            + " free slots, "
            + entry.getValue()
            + " are wanted";
      }
    }
    return state.hasLevel(RuleLevel.KEPT_SLOTS) && shares.missingToStart(job) > 0
        ? "the free slots are reserved for other jobs"
        : null;
  }
}
