package io.cairn.coordinator.state.model;

import io.cairn.coordinator.protocol.value.Coded;
import io.cairn.coordinator.state.value.Field;

/**
 * The status of an agent, which is a worker process that runs tasks. Each run of that process is
 * called an incarnation. See docs/internals/state-machines.md.
 */
public enum AgentStatus implements Coded {
  /** The agent is registered and may run tasks. */
  REGISTERED,
  /** The agent was silent for too long, or has announced that it is stopping. */
  LOST,
  /**
   * The agent is registered, and all tasks are to move off it, because a user has asked for that or
   * its process has been told to stop. This status is derived and not stored.
   */
  DRAINING,
  /**
   * The agent is back under a new incarnation to finish its uploads. This status is not used yet.
   */
  RETURNED,
  /**
   * A newer incarnation has replaced this one. This status is derived, because only the newest
   * incarnation is stored.
   */
  FENCED,
  /**
   * The agent was told to stop, and has left after all its tasks had moved. This status is derived,
   * and the stored one is LOST.
   */
  @Field(level = 12)
  STOPPED
}
