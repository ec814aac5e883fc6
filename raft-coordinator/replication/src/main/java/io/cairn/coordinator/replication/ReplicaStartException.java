package io.cairn.coordinator.replication;

/** Thrown when a replica cannot start. The message is one line for the user. */
public final class ReplicaStartException extends Exception {
  private static final long serialVersionUID = 1L;

  /** The reasons why a replica cannot start. */
  public enum Reason {
    /** Another process has locked the data directory. */
    DIRECTORY_IN_USE,
    /** The Raft address cannot be bound. */
    ADDRESS_IN_USE,
    /** Something else is in the way, such as a full disk. No damage has been found. */
    OTHER,
    /** Stored data is proven to be missing or corrupt. The replica must be rebuilt. */
    DAMAGED,
    /** The data was written by a newer release, in a format that this release cannot read. */
    NEWER_RELEASE
  }

  private final Reason reason;

  /** Creates an exception with a message for the user and a cause. */
  public ReplicaStartException(Reason reason, String message, Throwable cause) {
    super(message, cause);
    this.reason = reason;
  }

  /** Creates an exception with a message for the user. */
  public ReplicaStartException(Reason reason, String message) {
    super(message);
    this.reason = reason;
  }

  /** Returns the machine-readable reason. */
  public Reason reason() {
    return reason;
  }
}
