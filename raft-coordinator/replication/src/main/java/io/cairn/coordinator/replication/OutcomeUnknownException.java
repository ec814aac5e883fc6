package io.cairn.coordinator.replication;

/**
 * Signals that a proposal may or may not take effect, because leadership was lost or the time ran
 * out while it was in flight. The next leader's state shows whether it was applied.
 */
public final class OutcomeUnknownException extends Exception {
  private static final long serialVersionUID = 1L;

  /** Creates an exception whose message explains why the outcome is unknown. */
  public OutcomeUnknownException(String message) {
    super(message, null, false, false);
  }
}
