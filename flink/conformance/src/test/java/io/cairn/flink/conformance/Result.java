package io.cairn.flink.conformance;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/**
 * How one test has ended. The workers write these as lines of a file.
 *
 * @param detail why the test has failed, or the line of the list that leaves it out
 */
record Result(String testClass, String method, Outcome outcome, long millis, String detail) {
  private static final int MAX_DETAIL = 500;

  /** If the cases of a method differ, the last of their outcomes in this order counts. */
  enum Outcome {
    DISABLED_BY_FLINK,
    PASSED_WITHOUT_A_JOB,
    PASSED,
    LISTED,
    FAILED
  }

  void appendTo(Path file) {
    String flat = detail.replaceAll("\\s+", " ");
    String line =
        String.join(
            "\t",
            testClass,
            method,
            outcome.name(),
            Long.toString(millis),
            flat.substring(0, Math.min(flat.length(), MAX_DETAIL)));
    try {
      Files.writeString(file, line + "\n", StandardOpenOption.CREATE, StandardOpenOption.APPEND);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  static Result parse(String line) {
    String[] fields = line.split("\t", -1);
    return new Result(
        fields[0], fields[1], Outcome.valueOf(fields[2]), Long.parseLong(fields[3]), fields[4]);
  }
}
