package io.cairn.coordinator.state.rules.changes;

import io.cairn.coordinator.protocol.AbortCause;
import io.cairn.coordinator.protocol.AbortReason;
import io.cairn.coordinator.state.event.JobEvent;
import io.cairn.coordinator.state.model.AgentState;
import io.cairn.coordinator.state.model.AttemptState;
import io.cairn.coordinator.state.model.AttemptStatus;
import io.cairn.coordinator.state.model.ClusterState;
import io.cairn.coordinator.state.model.JobChange;
import io.cairn.coordinator.state.model.JobState;
import io.cairn.coordinator.state.model.PendingDrain;
import io.cairn.coordinator.state.rules.Verdict;
import io.cairn.coordinator.state.rules.jobs.AttemptEnd;
import io.cairn.coordinator.state.rules.slots.SlotShares;
import io.cairn.coordinator.state.rules.slots.SlotShortage;
import io.cairn.coordinator.state.rules.slots.Slots;
import io.cairn.coordinator.state.value.AgentId;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The rules for moving a job to another pool, or to other agents of its pool. They only record
 * where the job belongs. A running job then has a {@link PendingDrain}, and relocates.
 */
public final class MoveRules {
  private MoveRules() {}

  public static Verdict move(ClusterState state, JobEvent.MoveJob event) {
    JobState job = state.existing(event.job());
    if (job.status().isEnded()) {
      return Verdict.conflict(
          state, job.id() + " has ended: " + job.status() + "; submit it in the other pool");
    }
    if (event.pool().equals(job.pool()) && event.slots().isEmpty()) {
      return Verdict.accepted(state);
    }
    JobState moved = job.withSchedule(job.schedule().withPool(event.pool()));
    AttemptState attempt = job.attempt();
    if (attempt == null || !job.status().hasLiveAttempt()) {
      return event.slots().isEmpty()
          ? Verdict.accepted(state.with(displaced(moved)))
          : Verdict.conflict(state, job.id() + " is " + job.status() + "; wait until it runs");
    }
    String obstacle = obstacle(state, moved, event.slots());
    return obstacle != null
        ? Verdict.conflict(state, obstacle)
        : Verdict.accepted(state.with(moved.withAttempt(attempt.withDestination(event.slots()))));
  }

  /** A job that waits has no first claim to the slots of its new pool. */
  private static JobState displaced(JobState job) {
    AttemptState attempt = job.attempt();
    return attempt == null ? job : job.withAttempt(attempt.withDisplaced(true));
  }

  /** A running job is never sent where it does not fit, because it could not restart there. */
  private static @Nullable String obstacle(
      ClusterState state, JobState moved, Map<String, Integer> slots) {
    JobState job = state.existing(moved.id());
    if (job.isStopping()
        || !JobChange.requested(state, job).isEmpty()
        || new PendingDrain(job).phase() == JobChange.Phase.CUTTING) {
      return job.id() + " is being upgraded, rescaled, moved or stopped; wait until that is done";
    }
    SlotShares shares = SlotShares.of(state);
    int needed = Slots.needed(state, job.spec().graph());
    if (!moved.pool().equals(job.pool())) {
      // The job may be on its way out of the pool to which it now returns.
      long free =
          shares.openToNewcomers(moved.pool())
              + Slots.inUse(state, job).stream()
                  .filter(slot -> Slots.isUsable(state, moved, slot))
                  .count();
      if (free < needed) {
        return new SlotShortage(state, shares, moved).describe(needed, free);
      }
    }
    if (!slots.isEmpty() && slots.values().stream().mapToLong(count -> count).sum() != needed) {
      return "the slots must add up to " + needed + ", which the job needs";
    }
    Map<AgentId, Integer> taken = shares.takenExcept(job.id());
    for (Map.Entry<String, Integer> wanted : slots.entrySet()) {
      AgentState agent =
          AgentId.isOne(wanted.getKey()) ? state.agent(new AgentId(wanted.getKey())) : null;
      if (agent == null
          || !agent.mayHostMore()
          || !agent.serves(moved)
          || wanted.getValue() < 1
          || wanted.getValue() > agent.slots() - taken.getOrDefault(agent.id(), 0)) {
        return "agent %s cannot give the job %d slots in the pool %s; see 'cairn agent list'"
            .formatted(wanted.getKey(), wanted.getValue(), moved.pool());
      }
    }
    return null;
  }

  /** Ends the attempt at the cut of a move or a drain. The next one is due at once. */
  static ClusterState switchAtCut(ClusterState state, JobState job) {
    AttemptState attempt = Objects.requireNonNull(job.attempt());
    AbortCause cause = AbortCause.of(AbortReason.NEWER_ATTEMPT, "the job is moved off an agent");
    ClusterState next = AttemptEnd.withReason(state, job, cause.detail(), cause);
    return next.with(next.existing(job.id()).withAttempt(attempt.withStatus(AttemptStatus.ENDED)));
  }
}
