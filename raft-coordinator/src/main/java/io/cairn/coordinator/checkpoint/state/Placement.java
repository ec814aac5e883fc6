package io.cairn.coordinator.checkpoint.state;

import io.cairn.coordinator.checkpoint.value.AgentId;
import io.cairn.coordinator.checkpoint.value.Field;
import io.cairn.coordinator.checkpoint.value.Incarnation;

/**
 * Where a task runs. It names the agent, which is a worker process, and the incarnation, which is
 * one particular run of that process.
 */
public record Placement(@Field(1) AgentId agent, @Field(2) Incarnation incarnation) {
  /** The placement of a task that is not running on any agent. */
  public static final Placement NOWHERE =
      new Placement(new AgentId("none"), new Incarnation(Long.MAX_VALUE));
}
