package io.cairn.coordinator.leader.sickness;

import io.cairn.coordinator.leader.plan.Action;
import io.cairn.coordinator.leader.plan.ActionKey;
import io.cairn.coordinator.leader.plan.Plan;
import io.cairn.coordinator.state.event.AgentEvent;
import io.cairn.coordinator.state.event.HealthEvent;
import io.cairn.coordinator.state.model.ClusterState;
import io.cairn.coordinator.state.model.JobState;
import io.cairn.coordinator.state.rules.agents.ExclusionRules;
import io.cairn.coordinator.state.rules.slots.Slots;
import io.cairn.coordinator.state.value.AgentId;
import io.cairn.coordinator.state.value.RuleLevel;

/**
 * Writes the evidence against {@code Suspects} to the log, and stops a guilty job that still runs.
 * The deciding evidence often comes from an agent's next process, when the job has long restarted
 * elsewhere. {@code AttemptDuties} then holds the job.
 */
public final class KillDuties {
  private KillDuties() {}

  public static void plan(Plan.Builder plan) {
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
