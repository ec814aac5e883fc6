package io.cairn.coordinator.protocol;

/** An input of the protocol. Each command is a record that holds its own rule. */
public sealed interface Command permits Taking, Acknowledge, Decision, Cleanup, Recovery {
  /**
   * Applies the command. This has no side effects, and never throws.
   *
   * @param nowMillis the caller's clock, which only dates the checkpoints and decides nothing
   */
  StepResult step(JobCheckpoints state, long nowMillis);
}
