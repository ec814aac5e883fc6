package io.cairn.coordinator.state.event;

import io.cairn.coordinator.protocol.value.Attempt;
import io.cairn.coordinator.state.member.Exclusion;
import io.cairn.coordinator.state.member.Symptom;
import io.cairn.coordinator.state.value.AgentId;
import io.cairn.coordinator.state.value.Field;
import io.cairn.coordinator.state.value.JobId;
import io.cairn.coordinator.state.value.RuleLevel;
import io.cairn.coordinator.state.value.Text;

/** An event with which the cluster goes around a sick agent, or takes that back. */
public sealed interface HealthEvent extends Event {
  /** The leader excludes an agent, for one job or for {@link Exclusion#ALL_JOBS}. */
  @Field(value = 75, level = RuleLevel.EXCLUSIONS)
  record AgentExcluded(
      @Field(1) AgentId agent,
      @Field(2) long job,
      @Field(3) Symptom symptom,
      @Field(4) String evidence)
      implements HealthEvent {
    public AgentExcluded {
      evidence = Text.reason(evidence);
    }
  }

  /** The leader ends one exclusion of an agent. */
  @Field(value = 76, level = RuleLevel.EXCLUSIONS)
  record ExclusionServed(@Field(1) AgentId agent, @Field(2) long job) implements HealthEvent {}

  /** A user lifts all exclusions of an agent. */
  @Field(value = 77, level = RuleLevel.EXCLUSIONS, feature = "readmitting an agent")
  record AgentReadmitted(@Field(1) String requestId, @Field(2) AgentId agent, @Field(3) String who)
      implements HealthEvent, Asked {
    public AgentReadmitted {
      Text.name("request id", requestId);
      Text.name("who", who);
    }
  }

  /** The leader restarts the tasks that a job has on an agent, without that agent's help. */
  @Field(value = 78, level = RuleLevel.EXCLUSIONS)
  record TasksEvicted(
      @Field(1) JobId job,
      @Field(2) Attempt attempt,
      @Field(3) AgentId agent,
      @Field(4) String reason)
      implements HealthEvent {
    public TasksEvicted {
      reason = Text.reason(reason);
    }
  }
}
