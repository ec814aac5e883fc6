package io.cairn.simulation;

import java.nio.ByteBuffer;
import java.nio.LongBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/** The store to which {@link SplitCounts} commits, and its checks. This class is thread-safe. */
final class CommittedCounts {
  private final Set<List<Long>> batches = new HashSet<>();
  private final List<Result> results = new ArrayList<>();
  private final Map<Long, Long> counted = new HashMap<>();

  /** A number with the count of its key so far. A negative number stands for a key's total. */
  private record Result(long number, long count) {}

  /** Commits a batch, unless it has been committed already. */
  synchronized void commit(byte[] batch) {
    LongBuffer values = ByteBuffer.wrap(batch).asLongBuffer();
    if (batches.add(List.of(values.get(), values.get()))) {
      while (values.hasRemaining()) {
        results.add(new Result(values.get(), values.get()));
      }
    }
  }

  /** Notes that a counter's snapshot for a checkpoint covers this many more numbers. */
  synchronized void counted(long checkpointId, long numbers) {
    counted.merge(checkpointId, numbers, Long::sum);
  }

  /** Returns the committed numbers and totals, which do not depend on the order of events. */
  synchronized List<String> lines() {
    return results.stream()
        .map(result -> result.number() + (result.number() < 0 ? ": " + result.count() : ""))
        .toList();
  }

  /** Checks that exactly the numbers before a checkpoint are committed, with gapless counts. */
  synchronized void checkUpTo(long checkpointId) {
    long wanted = counted.getOrDefault(checkpointId, 0L);
    int committed = checkedCounts().values().stream().mapToInt(Set::size).sum();
    Violation.unless(
        committed == wanted,
        "the job has ended with %d of %d numbers committed",
        committed,
        wanted);
  }

  /** Checks that each key's total is committed once, and agrees with the numbers. */
  synchronized void checkTotals() {
    Map<Long, Long> totals = new TreeMap<>();
    for (Result result : results) {
      if (result.number() < 0) {
        Long before = totals.put(-1 - result.number(), result.count());
        Violation.unless(before == null, "the total %s is committed twice", result);
      }
    }
    Map<Long, Long> wanted = new TreeMap<>();
    checkedCounts().forEach((key, counts) -> wanted.put(key, (long) counts.size()));
    Violation.unless(totals.equals(wanted), "the totals are %s, not %s", totals, wanted);
  }

  /** Checks that the whole input is committed. */
  synchronized void checkWhole() {
    checkTotals();
    long numbers = results.stream().filter(result -> result.number() >= 0).count();
    long wanted = (long) SplitCounts.SPLITS * SplitCounts.SPLIT_LENGTH;
    Violation.unless(numbers == wanted, "%d of %d numbers are committed", numbers, wanted);
  }

  /** Returns the committed counts by key, and checks that nothing is repeated or skipped. */
  private Map<Long, SortedSet<Long>> checkedCounts() {
    Set<Long> numbers = new HashSet<>();
    Map<Long, SortedSet<Long>> counts = new TreeMap<>();
    for (Result result : results) {
      if (result.number() >= 0) {
        Violation.unless(numbers.add(result.number()), "%d is committed twice", result.number());
        long key = result.number() % SplitCounts.KEYS;
        boolean isNew = counts.computeIfAbsent(key, any -> new TreeSet<>()).add(result.count());
        Violation.unless(isNew, "key %d has the count %d twice", key, result.count());
      }
    }
    for (long number : numbers) {
      Violation.unless(
          number % SplitCounts.SPLIT_LENGTH == 0 || numbers.contains(number - 1),
          "%d is missing",
          number - 1);
    }
    counts.forEach(
        (key, all) -> Violation.unless(all.last() == all.size(), "key %d skips a count", key));
    return counts;
  }
}
