package io.cairn.api.files;

/**
 * Thrown when a file contains a bad record and the policy for bad records does not let the task
 * continue. The message names the file, the line, the reason and the remedy.
 */
public final class BrokenLineException extends Exception {

  private static final long serialVersionUID = 1L;

  private final long lineNumber;
  private final String withoutValues;

  BrokenLineException(String message, String withoutValues, long lineNumber, Throwable cause) {
    super(message, cause);
    this.withoutValues = withoutValues;
    this.lineNumber = lineNumber;
  }

  /** Returns the line's number in the file, counted from 1, or 0 if the format has no lines. */
  public long lineNumber() {
    return lineNumber;
  }

  /**
   * Returns the message without the parser's reason, because that reason may quote the line. The
   * result is safe to show to any user who may view the cluster's status.
   */
  public String withoutValues() {
    return withoutValues;
  }
}
