package io.cairn.coordinator.replication;

/**
 * Signals that a proposal was rejected because the leader is overloaded. The proposal definitely
 * had no effect and may be retried later.
 */
public final class CommandRejectedException extends Exception {
  private static final long serialVersionUID = 1L;

  /** Creates an exception whose message names the limit that was reached. */
  public CommandRejectedException(String message) {
    super(message, null, false, false);
  }
}
