package io.cairn.coordinator.codec;

/**
 * Thrown if a log entry cannot be decoded as a batch of events, or has a version that this replica
 * does not know. The replica must halt, because skipping the entry would make its state differ from
 * that of the other replicas.
 */
public final class CorruptEntry extends RuntimeException {
  private static final long serialVersionUID = 1L;

  /** Creates an exception with a reason. */
  public CorruptEntry(String message) {
    super(message);
  }

  /** Creates an exception with a reason and its cause. */
  public CorruptEntry(String message, Throwable cause) {
    super(message, cause);
  }
}
