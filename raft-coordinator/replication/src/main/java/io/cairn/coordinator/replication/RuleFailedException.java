package io.cairn.coordinator.replication;

/**
 * Signals that a command was kept out of the log, because a bug makes its rule throw. The command
 * definitely had no effect.
 */
public final class RuleFailedException extends Exception {
  private static final long serialVersionUID = 1L;

  /** Creates an exception whose message names the event and the failure. */
  public RuleFailedException(String message) {
    super(message, null, false, false);
  }
}
