package io.cairn.coordinator.replication;

/**
 * Signals that a change of the members or of the leader was refused and definitely did not happen.
 * The message is meant for users.
 */
public final class GroupChangeException extends Exception {
  private static final long serialVersionUID = 1L;

  /** The machine-readable reasons for a refusal. */
  public enum Reason {
    /** Another change is in progress. */
    BUSY,
    /** The new replica does not respond or cannot catch up with the log. */
    UNREACHABLE,
    /** Too few of the remaining replicas are alive to form a majority. */
    QUORUM,
    /** There is no such member. */
    NO_SUCH_MEMBER,
    /** The request is invalid. */
    INVALID,
    /** The request conflicts with the cluster's current state. */
    CONFLICT,
    /** The maximum number of members has been reached. */
    LIMIT
  }

  private final Reason reason;

  /** Creates an exception with a one-line message for the user. */
  public GroupChangeException(Reason reason, String message) {
    super(message, null, false, false);
    this.reason = reason;
  }

  /** Returns the machine-readable reason. */
  public Reason reason() {
    return reason;
  }
}
