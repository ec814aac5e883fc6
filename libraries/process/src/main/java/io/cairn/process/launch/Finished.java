package io.cairn.process.launch;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import java.io.IOException;
import java.util.List;
import java.util.OptionalInt;

/**
 * The result of a program that {@link Launch#run} has run.
 *
 * @param exitCode the exit code, or empty if the program was killed at its time limit
 * @param output the program's standard output. It also includes the standard error, unless the
 *     caller asked to keep the two separate.
 * @param errors the program's standard error if the caller asked to keep it separate, and otherwise
 *     empty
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
