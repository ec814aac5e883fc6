package io.cairn.coordinator.checkpoint.event;

import io.cairn.coordinator.checkpoint.value.Attempt;
import io.cairn.coordinator.checkpoint.value.Field;
import io.cairn.coordinator.checkpoint.value.JobId;
import io.cairn.coordinator.checkpoint.value.RuleLevel;
import io.cairn.coordinator.checkpoint.value.Text;

/**
 * The leader holds a restarting job, because the job keeps killing its agents.
 *
 * @param attempt the job's last attempt, which has failed
 * @param reason the evidence, for people
 */
@Field(value = 42, level = RuleLevel.AGENT_KILLS, feature = "holding a job that kills its agents")
public record JobHeld(@Field(1) JobId job, @Field(2) Attempt attempt, @Field(3) String reason)
    implements Event {
  /** Shortens the reason to its limit. */
  public JobHeld {
    reason = Text.reason(reason);
  }
}
