package io.cairn.storage.snapshot;

import java.io.IOException;

/**
 * Thrown when snapshot data definitely differs from what was written. Retrying will not help, but
 * another copy may be intact.
 *
 * <p>The message names the file, the offset and the task.
 */
public final class CorruptSnapshotException extends IOException {

  private static final long serialVersionUID = 1L;

  private final String file;
  private final long offset;

  /**
   * Creates the exception.
   *
   * @param file the damaged file, as a local path or a path in the blob store
   * @param offset the position in the file at which the damage begins, in bytes
   * @param task the task that the snapshot belongs to, or empty if it is unknown
   * @param problem what was expected and what was found
   */
  public CorruptSnapshotException(String file, long offset, String task, String problem) {
    super(
        "corrupt snapshot"
            + (task.isEmpty() ? "" : " of task " + task)
            + ": "
            + file
            + " at offset "
            + offset
            + ": "
            + problem);
    this.file = file;
    this.offset = offset;
  }

  private CorruptSnapshotException(String message) {
    super(message);
    this.file = "";
    this.offset = 0;
  }

  /** Returns the exception for a snapshot whose files are intact, but are not all that it needs. */
  public static CorruptSnapshotException lacking(String task, String what) {
    return new CorruptSnapshotException(
        "incomplete snapshot of task %s: it lacks %s; use another checkpoint or savepoint"
            .formatted(task, what));
  }

  /** Returns the path of the damaged file, or an empty text if a state is missing. */
  public String file() {
    return file;
  }

  /** Returns the position in the file at which the damage begins, in bytes. */
  public long offset() {
    return offset;
  }
}
