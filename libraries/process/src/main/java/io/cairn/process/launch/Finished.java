package io.cairn.process.launch;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import java.io.IOException;
import java.util.List;
import java.util.OptionalInt;

/**
 * The result of a program that was run to its end.
 *
 * @param exitCode empty when the program was killed at its time limit
 * @param output its standard output, and its standard error unless that was kept apart
 * @param errors its standard error if that was kept apart, else empty
 */
public record Finished(List<String> command, OptionalInt exitCode, String output, String errors) {
  /** True when it ended in time and with code 0. */
  public boolean succeeded() {
    return exitCode.equals(OptionalInt.of(0));
  }

  /**
   * Returns the output.
   *
   * @throws IOException unless it succeeded; the message is {@link #toString}
   */
  @CanIgnoreReturnValue
  public String requireSuccess() throws IOException {
    if (!succeeded()) {
      throw new IOException(toString());
    }
    return output;
  }

  /** The command, how it ended, and all that it printed. */
  @Override
  public String toString() {
    String end = exitCode.isEmpty() ? "did not end in time" : "ended with " + exitCode.getAsInt();
    return "'" + String.join(" ", command) + "' " + end + ": " + output + errors;
  }
}
