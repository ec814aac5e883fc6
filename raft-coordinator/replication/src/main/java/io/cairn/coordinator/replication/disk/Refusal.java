package io.cairn.coordinator.replication.disk;

import io.cairn.encoding.format.NewerFormatException;
import java.io.IOException;
import java.nio.file.AccessDeniedException;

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
    /** The files cannot be used at the moment, and nothing shows that they are damaged. */
    OTHER,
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
        : new Refusal(Kind.OTHER, what + ": " + cause(e));
  }

  /** Describes a failure. Java's message for a lack of permission is only the file's name. */
  public static String cause(IOException e) {
    return e instanceof AccessDeniedException
        ? e.getMessage() + ": permission denied"
        : e.toString();
  }
}
