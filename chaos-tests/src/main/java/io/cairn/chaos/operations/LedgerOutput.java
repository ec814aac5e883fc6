package io.cairn.chaos.operations;

import io.cairn.chaos.workload.SinkFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * Checks all output that jobs of {@link VersionedLedger} have committed under one name. The result
 * is meaningful only while no commit is in progress, as after a stop with a savepoint.
 */
final class LedgerOutput {
  private record Line(long number, long count, long sum, String label) {}

  private final List<Line> lines = new ArrayList<>();
  private final List<String> unreadable = new ArrayList<>();

  LedgerOutput(List<String> text) {
    for (String line : text) {
      if (line.matches("\\d{1,18} \\d{1,18} \\d{1,18} \\S+")) {
        String[] words = line.split(" ", -1);
        lines.add(
            new Line(
                Long.parseLong(words[0]),
                Long.parseLong(words[1]),
                Long.parseLong(words[2]),
                words[3]));
      } else {
        unreadable.add(line);
      }
    }
  }

  static LedgerOutput read(Path committed) throws IOException {
    List<String> text = new ArrayList<>();
    for (Path file : SinkFiles.finishedFiles(committed)) {
      text.addAll(Files.readAllLines(file));
    }
    return new LedgerOutput(text);
  }

  int size() {
    return lines.size();
  }

  /** Returns one sentence for each way in which the output differs from that of a perfect run. */
  List<String> differences() {
    List<String> found = new ArrayList<>();
    if (lines.isEmpty()) {
      found.add("nothing is committed");
    }
    describe(found, unreadable, "lines are no results");
    Set<Long> seen = new HashSet<>();
    List<Long> repeated = lines.stream().map(Line::number).filter(one -> !seen.add(one)).toList();
    describe(found, repeated, "numbers are committed again");
    describe(found, missing(seen), "numbers are missing");
    describe(found, wrongTotals(), "lines do not follow from their key's state");
    return found;
  }

  /** Returns the labels of the versions that have committed a line. */
  Set<String> versions() {
    return lines.stream().map(Line::label).collect(Collectors.toCollection(TreeSet::new));
  }

  /** Returns the numbers that are not committed although a later one of their partition is. */
  private static List<Long> missing(Set<Long> seen) {
    long[] highest = new long[VersionedLedger.PARTITIONS];
    for (long number : seen) {
      int partition = (int) (number % highest.length);
      highest[partition] = Math.max(highest[partition], number);
    }
    List<Long> missing = new ArrayList<>();
    for (int partition = 0; partition < highest.length; partition++) {
      for (long number = partition; number < highest[partition]; number += highest.length) {
        if (!seen.contains(number)) {
          missing.add(number);
        }
      }
    }
    return missing;
  }

  /** Each line of a key must add one to the count before it, and its own number to the sum. */
  private List<Line> wrongTotals() {
    Map<Long, Line> last = new HashMap<>();
    List<Line> wrong = new ArrayList<>();
    for (Line line : lines.stream().sorted(Comparator.comparingLong(Line::count)).toList()) {
      Line before = last.put(VersionedLedger.key(line.number()), line);
      long count = before == null ? 0 : before.count();
      long sum = before == null ? 0 : before.sum();
      if (line.count() != count + 1 || line.sum() != sum + line.number()) {
        wrong.add(line);
      }
    }
    return wrong;
  }

  private static void describe(List<String> found, List<?> cases, String what) {
    if (!cases.isEmpty()) {
      found.add(cases.size() + " " + what + ", such as " + cases.get(0));
    }
  }
}
