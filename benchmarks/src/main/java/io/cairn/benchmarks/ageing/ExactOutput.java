package io.cairn.benchmarks.ageing;

import io.cairn.benchmarks.ageing.VisitsJob.Total;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Compares the output of jobs with what they must write. A difference throws an error. */
final class ExactOutput {
  private ExactOutput() {}

  /**
   * Checks the ordered rows of a drained {@link VisitsJob}. Only its last window may be incomplete.
   */
  static void requireVisits(String run, List<Total> rows) {
    long last = rows.isEmpty() ? 0 : rows.get(rows.size() - 1).first();
    List<Total> expected = new ArrayList<>();
    for (long first = 0; first < last; first += VisitsJob.WINDOW) {
      expected.addAll(VisitsJob.expected(run, first, VisitsJob.WINDOW));
    }
    List<Total> ofLast = rows.stream().filter(row -> row.first() == last).toList();
    int records = 1;
    while (records < VisitsJob.WINDOW && !VisitsJob.expected(run, last, records).equals(ofLast)) {
      records++;
    }
    expected.addAll(VisitsJob.expected(run, last, records));
    requireEqual(run, expected, rows);
  }

  /** Checks that the committed files have these lines, in any order. */
  static void requireLines(String job, List<String> expected, List<String> found) {
    requireEqual(job, expected.stream().sorted().toList(), found.stream().sorted().toList());
  }

  /** Returns the lines of the files in a directory, apart from those of hidden files. */
  static List<String> lines(Path directory) throws IOException {
    List<String> lines = new ArrayList<>();
    try (Stream<Path> files = Files.list(directory)) {
      for (Path file : files.toList()) {
        if (!String.valueOf(file.getFileName()).startsWith(".")) {
          lines.addAll(Files.readAllLines(file));
        }
      }
    }
    return lines;
  }

  private static void requireEqual(String job, List<?> expected, List<?> found) {
    for (int i = 0; i < Math.max(expected.size(), found.size()); i++) {
      Object wanted = i < expected.size() ? expected.get(i) : "missing";
      Object written = i < found.size() ? found.get(i) : "missing";
      if (!wanted.equals(written)) {
        throw new AssertionError(
            "the output of %s is wrong: row %d is %s, but should be %s"
                .formatted(job, i + 1, written, wanted));
      }
    }
  }
}
