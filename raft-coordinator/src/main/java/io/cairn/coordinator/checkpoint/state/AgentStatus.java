package io.cairn.coordinator.checkpoint.state;

import io.cairn.coordinator.checkpoint.value.Coded;

/** The status of an agent. See docs/state-machines.md. */
public enum AgentStatus implements Coded {
  /** The agent has an incarnation and may run tasks. */
  REGISTERED,
  /** The agent's lease has expired. */
  LOST,
  /** The agent is registered, and a user is draining it. This status is derived and not stored. */
  DRAINING,
  /**
   * The agent is back under a new incarnation to finish its uploads. This status is not used yet.
   */
  RETURNED,
  /**
   * A newer incarnation has replaced this one. This status is derived, because only the newest
   * incarnation is stored.
   */
  FENCED
}
