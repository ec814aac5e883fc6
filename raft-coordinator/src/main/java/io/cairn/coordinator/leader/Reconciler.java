package io.cairn.coordinator.leader;

import io.cairn.coordinator.checkpoint.state.JobState;

/**
 * Decides what the leader should do. It compares the work that the replicated state calls for with
 * the work that is already running. It has no side effects, so the same arguments always give the
 * same plan.
 *
 * <p>There is no separate recovery code. A new leader starts with an empty {@link LeaderMemory},
 * and plans in the same way as at any other time.
 */
final class Reconciler {
  private Reconciler() {}

  static Plan plan(LeaderView view, LeaderMemory memory) {
    Plan.Builder plan = new Plan.Builder(view, memory);
    if (!view.state().isBootstrapped()) {
      return plan.build();
    }
    LeaseDuties.plan(plan);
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
