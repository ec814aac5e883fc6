package io.cairn.coordinator.leader;

import io.cairn.coordinator.checkpoint.event.AgentEvent;
import io.cairn.coordinator.checkpoint.event.HealthEvent;
import io.cairn.coordinator.checkpoint.rules.ExclusionRules;
import io.cairn.coordinator.checkpoint.rules.Slots;
import io.cairn.coordinator.checkpoint.state.ClusterState;
import io.cairn.coordinator.checkpoint.state.JobState;
import io.cairn.coordinator.checkpoint.value.AgentId;
import io.cairn.coordinator.checkpoint.value.RuleLevel;

/**
 * Writes the evidence against {@link Suspects} to the log, and stops a guilty job that still runs.
 * The deciding evidence often comes from an agent's next process, when the job has long restarted
 * elsewhere. {@link AttemptDuties} then holds the job.
 */
final class KillDuties {
  private KillDuties() {}

  static void plan(Plan.Builder plan) {
    ClusterState state = plan.view().state();
    if (!state.hasLevel(RuleLevel.LOGGED_KILLS)) {
      return;
    }
    plan.view()
        .troubles()
        .unloggedKill(state)
        .ifPresent(
            kill ->
                plan.offer(
                    new Action.Propose(
                        ActionKey.of(ActionKey.Kind.LOG_KILL), new AgentEvent.AgentKilled(kill))));
    for (JobState job : state.jobs().values()) {
      if (job.status().hasLiveAttempt()) {
        plan.suspects().verdict(job).ifPresent(evidence -> stop(plan, job, evidence));
      }
    }
  }

  private static void stop(Plan.Builder plan, JobState job, String evidence) {
    ActionKey key = ActionKey.of(ActionKey.Kind.EVICT, job.id());
    if (job.versions().inProgress() == null
        && ExclusionRules.whyNotToRestart(job) == null
        && !plan.isBegun(key)) {
      AgentId any = Slots.of(job).get(0).agent();
      plan.offer(
          new Action.Propose(
              key, new HealthEvent.TasksEvicted(job.id(), job.attemptNumber(), any, evidence)));
    }
  }
}
