package io.cairn.coordinator.leader.loop;

import io.cairn.coordinator.leader.duties.AttemptDuties;
import io.cairn.coordinator.leader.duties.ChangeDuties;
import io.cairn.coordinator.leader.duties.CheckpointDuties;
import io.cairn.coordinator.leader.duties.LeaseDuties;
import io.cairn.coordinator.leader.duties.ShortageDuties;
import io.cairn.coordinator.leader.duties.TickDuty;
import io.cairn.coordinator.leader.duties.UnfencedDuties;
import io.cairn.coordinator.leader.duties.VersionDuties;
import io.cairn.coordinator.leader.plan.LeaderMemory;
import io.cairn.coordinator.leader.plan.LeaderView;
import io.cairn.coordinator.leader.plan.Plan;
import io.cairn.coordinator.leader.sickness.HealthDuties;
import io.cairn.coordinator.leader.sickness.KillDuties;
import io.cairn.coordinator.leader.store.FileDuties;
import io.cairn.coordinator.state.model.JobState;

/**
 * Decides what the leader should do. It compares the work that the replicated state calls for with
 * the work that is already running. It has no side effects, so the same arguments always give the
 * same plan.
 *
 * <p>There is no separate recovery code. A new leader starts with an empty {@link LeaderMemory},
 * and plans in the same way as at any other time.
 */
public final class Reconciler {
  private Reconciler() {}

  public static Plan plan(LeaderView view, LeaderMemory memory) {
    Plan.Builder plan = new Plan.Builder(view, memory);
    if (!view.state().isBootstrapped()) {
      return plan.build();
    }
    LeaseDuties.plan(plan);
    UnfencedDuties.plan(plan);
    HealthDuties.plan(plan);
    KillDuties.plan(plan);
    for (JobState job : view.state().jobs().values()) {
      CheckpointDuties.plan(plan, job);
      ChangeDuties.plan(plan, job);
      VersionDuties.plan(plan, job);
      AttemptDuties.plan(plan, job);
      FileDuties.plan(plan, job);
    }
    ShortageDuties.plan(plan);
    TickDuty.plan(plan);
    return plan.build();
  }
}
