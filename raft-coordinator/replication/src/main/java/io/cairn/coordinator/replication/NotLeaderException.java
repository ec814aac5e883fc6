package io.cairn.coordinator.replication;

/**
 * Signals that this replica is not the leader in the requested term. The proposal or read
 * definitely did not happen.
 */
public final class NotLeaderException extends Exception {
  private static final long serialVersionUID = 1L;

  /** Creates an exception with a message for the user. */
  public NotLeaderException(String message) {
    super(message, null, false, false);
  }
}
