package io.cairn.api.files;

/**
 * A line could not be used, and the policy for bad records does not let the task go past it. The
 * message names the file, the line, the reason and the way out.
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

  /** Number of the line in the whole file; the first is 1. It is 0 in a format without lines. */
  public long lineNumber() {
    return lineNumber;
  }

  /**
   * The message as every viewer of a cluster may see it. It leaves out a parser's reason, which may
   * quote the line.
   */
  public String withoutValues() {
    return withoutValues;
  }
}
