package io.cairn.process.launch;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import java.io.IOException;
import java.util.List;
import java.util.OptionalInt;

/**
 * The result of a program that {@link Launch#run} has run.
 *
 * @param exitCode the exit code, or empty if the program was killed at its time limit
 * @param output the standard output, mixed with the standard error unless that was kept separate
 * @param errors the standard error if it was kept separate, otherwise empty
 */
public record Finished(List<String> command, OptionalInt exitCode, String output, String errors) {
  /** Returns whether the program ended in time with exit code 0. */
  public boolean succeeded() {
    return exitCode.equals(OptionalInt.of(0));
  }

  /**
   * Returns the output of a successful run.
   *
   * @throws IOException if the run failed, with {@link #toString} as the message
   */
  @CanIgnoreReturnValue
  public String requireSuccess() throws IOException {
    if (!succeeded()) {
      throw new IOException(toString());
    }
    return output;
  }

  /** Returns the command, how it ended, and everything that it printed. */
  @Override
  public String toString() {
    String end = exitCode.isEmpty() ? "did not end in time" : "ended with " + exitCode.getAsInt();
    return "'" + String.join(" ", command) + "' " + end + ": " + output + errors;
  }
}
