package io.cairn.coordinator.replication;

/** The proposal or read surely did not happen: this replica does not lead in the asked-for term. */
public final class NotLeaderException extends Exception {
  private static final long serialVersionUID = 1L;

  /** Says why, for a person. */
  public NotLeaderException(String message) {
    super(message, null, false, false);
  }
}
