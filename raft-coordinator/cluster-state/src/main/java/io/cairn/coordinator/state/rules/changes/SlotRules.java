package io.cairn.coordinator.state.rules.changes;

import io.cairn.coordinator.state.event.Asked;
import io.cairn.coordinator.state.event.Event;
import io.cairn.coordinator.state.event.OfJob;
import io.cairn.coordinator.state.model.AttemptState;
import io.cairn.coordinator.state.model.ClusterState;
import io.cairn.coordinator.state.model.JobChange;
import io.cairn.coordinator.state.model.JobState;
import io.cairn.coordinator.state.rules.slots.SlotShares;
import io.cairn.coordinator.state.value.JobId;
import io.cairn.coordinator.state.value.RuleLevel;

/**
 * The rules that keep jobs and their pending changes in step with the {@link SlotShares}. They
 * apply from format level {@value RuleLevel#KEPT_SLOTS} on.
 */
public final class SlotRules {
  private SlotRules() {}

  /**
   * Marks the waiting jobs whose slots the attempt that starts now may take. If the agents of such
   * a job return, the job must not claim those slots from their new owner.
   */
  public static ClusterState beforeStart(ClusterState state) {
    if (!state.hasLevel(RuleLevel.KEPT_SLOTS)) {
      return state;
    }
    SlotShares shares = SlotShares.of(state);
    ClusterState next = state;
    for (JobState job : state.jobs().values()) {
      AttemptState attempt = job.attempt();
      if (attempt != null
          && !attempt.displaced()
          && !job.status().isEnded()
          && shares.hasLostItsClaim(job)) {
        next = next.with(job.withAttempt(attempt.withDisplaced(true)));
      }
    }
    return next;
  }

  /** Lets every pending change react if an accepted event may have changed the shares. */
  public static ClusterState after(ClusterState before, ClusterState state, Event event) {
    if (!state.hasLevel(RuleLevel.KEPT_SLOTS) || !mayChangeShares(before, state, event)) {
      return state;
    }
    ClusterState next = state;
    for (JobId id : state.jobs().entries().keySet()) {
      JobState job = next.existing(id);
      if (!job.status().isEnded()) {
        for (JobChange change : JobChange.requested(next, job)) {
          next = ChangeRules.slotsChanged(next, change);
        }
      }
    }
    return next;
  }

  /** Excludes the reports of tasks that change no job's status, which are nearly all events. */
  private static boolean mayChangeShares(ClusterState before, ClusterState state, Event event) {
    if (!(event instanceof OfJob of) || event instanceof Asked) {
      return true;
    }
    JobState old = before.job(of.job());
    JobState now = state.job(of.job());
    return old != null
        && now != null
        && (old.status() != now.status()
            || (old.versions().inProgress() == null) != (now.versions().inProgress() == null));
  }
}
