package io.cairn.coordinator.replication.disk;

import io.cairn.encoding.format.NewerFormatException;
import java.io.IOException;

/**
 * The reason why a replica refused to open its stored log, vote or snapshot.
 *
 * @param what a one-line description for the user
 */
public record Refusal(Kind kind, String what) {

  /** The kind of problem, which determines the remedy. */
  public enum Kind {
    /** Stored data is missing or corrupt. The replica must be rebuilt from the other replicas. */
    DAMAGED,
    /** The disk cannot be used at the moment. */
    DISK,
    /** The data is intact, but was written by a newer release. */
    NEWER
  }

  /** Returns the refusal for missing or corrupt data. */
  public static Refusal damage(DamageException e) {
    return new Refusal(Kind.DAMAGED, String.valueOf(e.getMessage()));
  }

  /**
   * Returns the refusal for a file that could not be read or is in a newer format.
   *
   * @param what the failed operation, which is used in the message about a disk error
   */
  public static Refusal of(String what, IOException e) {
    return e instanceof NewerFormatException
        ? new Refusal(Kind.NEWER, String.valueOf(e.getMessage()))
        : disk(what + ": " + e);
  }

  static Refusal disk(String what) {
    return new Refusal(Kind.DISK, what);
  }
}
