package io.cairn.cli;

import io.cairn.process.text.VisibleText;

/** Ends a command with an error message for the user and an exit code. */
public final class CliException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  private final int exitCode;
  private final boolean inLines;

  /**
   * Creates an exception without a cause.
   *
   * @param exitCode one of the codes of {@link io.cairn.process.ExitCode}
   * @param line a message that says what failed, with which value, and what to do next
   */
  public CliException(int exitCode, String line) {
    super(line);
    this.exitCode = exitCode;
    this.inLines = false;
  }

  /** Creates an exception with a cause. The cause is printed only with {@code --stacktrace}. */
  public CliException(int exitCode, String line, Throwable cause) {
    this(exitCode, line, cause, false);
  }

  private CliException(int exitCode, String text, Throwable cause, boolean inLines) {
    super(text, cause);
    this.exitCode = exitCode;
    this.inLines = inLines;
  }

  /** Returns an exception whose message has several lines, for example the end of a log. */
  public static CliException inLines(int exitCode, String lines, Throwable cause) {
    return new CliException(exitCode, lines, cause, true);
  }

  /** Returns the message as it is printed, with control characters made visible. */
  String text() {
    String text = String.valueOf(getMessage());
    return inLines ? text : VisibleText.of(text);
  }

  /** Returns one of the codes of {@link io.cairn.process.ExitCode}. */
  public int exitCode() {
    return exitCode;
  }
}
