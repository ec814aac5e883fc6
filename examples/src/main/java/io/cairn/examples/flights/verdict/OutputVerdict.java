package io.cairn.examples.flights.verdict;

import io.cairn.examples.flights.verdict.Difference.Kind;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * The result of comparing the flight example's committed output with the expected output. The job
 * groups flights by two kinds of key: airports and routes. For each of a key's n flights, it writes
 * an <em>update line</em> with a sequence number, the delay and the running totals. At the end it
 * writes one <em>final line</em> per key.
 *
 * <p>For each key, four things are checked. Each sequence number from 1 to n appears once. The
 * running totals in each line follow from those in the previous line. The delays are exactly those
 * of the input. There is one final line, with the expected values. Only the order of a key's
 * flights may vary, because several source tasks read at once.
 *
 * @param exact whether there is no difference at all
 * @param updates the number of committed update lines
 * @param expectedUpdates the expected number of update lines
 * @param finals the number of committed final lines
 * @param keys the number of airports and routes in the output
 * @param expectedKeys the expected number of airports and routes
 * @param counts the number of lines for each kind of difference that occurs
 * @param first the first differences in the order of the keys, at most {@value #DIFFERENCES_KEPT}
 */
public record OutputVerdict(
    boolean exact,
    long updates,
    long expectedUpdates,
    long finals,
    int keys,
    int expectedKeys,
    Map<Kind, Long> counts,
    List<Difference> first) {

  /** The maximum number of differences that a verdict lists. */
  public static final int DIFFERENCES_KEPT = 10;

  private static final long LINES_AT_ONCE = 2_000_000;

  /** Compares the two outputs. This takes about a second for a million lines. */
  public static OutputVerdict of(ExpectedResults expected, CommittedOutput committed) {
    Differences differences = new Differences();
    compare(expected, committed, differences);
    committed
        .keys()
        .forEach(
            (key, lines) -> {
              if (!expected.keys().containsKey(key)) {
                long all = lines.updates().lines() + lines.finals().size();
                differences.add(Kind.UNEXPECTED, all, key + ": a key that the input does not have");
              }
            });
    committed.malformed().forEach(line -> differences.add(Kind.UNEXPECTED, line));
    long notKept = committed.malformedCount() - committed.malformed().size();
    if (notKept > 0) {
      differences.add(Kind.UNEXPECTED, notKept, notKept + " more malformed lines");
    }
    return new OutputVerdict(
        differences.counts().isEmpty(),
        committed.updates(),
        expected.updates(),
        committed.finals(),
        committed.keyCount(),
        expected.keyCount(),
        differences.counts(),
        differences.first());
  }

  /**
   * Compares the checksums of each key. Keys with a wrong checksum are then compared line by line,
   * in batches of a few million lines.
   */
  private static void compare(
      ExpectedResults expected, CommittedOutput committed, Differences differences) {
    SortedMap<Key, ExpectedResults.OfKey> wrong = new TreeMap<>();
    long lines = 0;
    for (Map.Entry<Key, ExpectedResults.OfKey> entry : expected.keys().entrySet()) {
      CommittedOutput.Sums sums = committed.keys().get(entry.getKey());
      if (sums != null
          && sums.finals().equals(List.of(entry.getValue().last()))
          && sums.updates().areOf(entry.getValue())) {
        continue;
      }
      wrong.put(entry.getKey(), entry.getValue());
      lines += sums == null ? 0 : sums.updates().lines();
      if (lines > LINES_AT_ONCE) {
        compareLines(wrong, committed, differences);
        wrong.clear();
        lines = 0;
      }
    }
    compareLines(wrong, committed, differences);
  }

  private static void compareLines(
      SortedMap<Key, ExpectedResults.OfKey> wrong,
      CommittedOutput committed,
      Differences differences) {
    if (!wrong.isEmpty()) {
      Map<Key, CommittedOutput.Lines> lines = committed.linesOf(wrong.keySet());
      wrong.forEach(
          (key, ofKey) ->
              new KeyCheck(key, ofKey, differences)
                  .check(lines.getOrDefault(key, new CommittedOutput.Lines())));
    }
  }

  /** Returns the verdict as one line of text. */
  public String summary() {
    String compared =
        "%,d of %,d records, %,d of %,d keys"
            .formatted(updates, expectedUpdates, keys, expectedKeys);
    if (exact) {
      return "exact: " + compared;
    }
    return "NOT exact: "
        + compared
        + "; "
        + counts.entrySet().stream()
            .map(kind -> "%,d %s".formatted(kind.getValue(), kind.getKey().word()))
            .collect(Collectors.joining(", "));
  }
}
