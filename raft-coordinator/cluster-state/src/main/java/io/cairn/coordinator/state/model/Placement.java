package io.cairn.coordinator.state.model;

import io.cairn.coordinator.state.value.AgentId;
import io.cairn.coordinator.state.value.Field;
import io.cairn.coordinator.state.value.Incarnation;

/**
 * Where a task runs. It names the agent, which is a worker process, and the incarnation, which is
 * one particular run of that process.
 */
public record Placement(@Field(1) AgentId agent, @Field(2) Incarnation incarnation) {
  /** The placement of a task that is not running on any agent. */
  public static final Placement NOWHERE =
      new Placement(new AgentId("none"), new Incarnation(Long.MAX_VALUE));
}
