package io.cairn.chaos.workload;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Checks the output of a {@link RecordLedger} job, without using any of Cairn's code.
 *
 * <p>Each record of that job is a unique number. The job counts the records of each key, and
 * commits one line {@code number key count} for each record. It also appends each processed number
 * to a <em>witness file</em>, outside any transaction, so the witness files show replays too. Each
 * attempt has its own witness files.
 *
 * @param lines how often each number was committed
 * @param counts for each key, the counts in its lines, in no particular order
 * @param order for each key, a map from the count in each line to the number in that line
 * @param processed how often each number was processed, including replays
 * @param processedLast the numbers that the last attempt processed
 */
public record LedgerAudit(
    Map<Long, Integer> lines,
    Map<Long, List<Long>> counts,
    Map<Long, TreeMap<Long, Long>> order,
    Map<Long, Integer> processed,
    Set<Long> processedLast) {

  public static LedgerAudit read(Path committed, Path witness) throws IOException {
    return read(committed, witness, false);
  }

  /**
   * Reads the committed files and the witness files of a job.
   *
   * @param skewed the value of the job's argument {@link RecordLedger#SKEWED}
   */
  public static LedgerAudit read(Path committed, Path witness, boolean skewed) throws IOException {
    Map<Long, Integer> lines = new TreeMap<>();
    Map<Long, List<Long>> counts = new HashMap<>();
    Map<Long, TreeMap<Long, Long>> order = new HashMap<>();
    for (Path file : SinkFiles.finishedFiles(committed)) {
      for (String line : Files.readAllLines(file)) {
        String[] fields = line.split(" ", -1);
        expect(3, fields.length, file + ": '" + line + "'");
        long number = Long.parseLong(fields[0]);
        long key = Long.parseLong(fields[1]);
        expect(RecordLedger.key(number, skewed), key, file + ": the key of " + number);
        lines.merge(number, 1, Integer::sum);
        long count = Long.parseLong(fields[2]);
        counts.computeIfAbsent(key, k -> new ArrayList<>()).add(count);
        order.computeIfAbsent(key, k -> new TreeMap<>()).put(count, number);
      }
    }
    Map<Long, Integer> processed = new TreeMap<>();
    Set<Long> processedLast = new TreeSet<>();
    long last =
        SinkFiles.finishedFiles(witness).stream().mapToLong(LedgerAudit::attempt).max().orElse(0);
    for (Path file : SinkFiles.finishedFiles(witness)) {
      ByteBuffer numbers = ByteBuffer.wrap(Files.readAllBytes(file));
      while (numbers.remaining() >= Long.BYTES) {
        long number = numbers.getLong();
        processed.merge(number, 1, Integer::sum);
        if (attempt(file) == last) {
          processedLast.add(number);
        }
      }
    }
    return new LedgerAudit(lines, counts, order, processed, processedLast);
  }

  /** Returns the attempt that wrote a witness file. The file's name is {@code attempt-instance}. */
  private static long attempt(Path witness) {
    return Long.parseLong(String.valueOf(witness.getFileName()).split("-", -1)[0]);
  }

  /** Returns how many numbers have been processed so far, including replays. */
  public static long processedUntilNow(Path witness) throws IOException {
    long bytes = 0;
    for (Path file : SinkFiles.finishedFiles(witness)) {
      bytes += Files.size(file);
    }
    return bytes / Long.BYTES;
  }

  /** Returns how many records were processed again after a restart. */
  public long replayed() {
    return processed.values().stream().mapToLong(times -> times - 1).sum();
  }

  /**
   * Asserts that the output is exactly-once:
   *
   * <ul>
   *   <li>No number is committed twice, and each source instance's numbers have no gap.
   *   <li>Every number that the last attempt processed is committed.
   *   <li>Every committed number was processed.
   *   <li>The counts of each key start at 1 and have no gap.
   * </ul>
   *
   * <p>A number that only a failed attempt processed may be missing from the output. The failed
   * attempt may have got further than the last attempt did before the job was stopped.
   */
  public void assertExact() {
    expect(true, !lines.isEmpty(), "there is output at all");
    List<Map.Entry<Long, Integer>> twice =
        lines.entrySet().stream().filter(line -> line.getValue() != 1).limit(10).toList();
    expect(List.of(), twice, "numbers committed more than once");
    for (int source = 0; source < RecordLedger.PARALLELISM; source++) {
      long next = source;
      for (long number : lines.keySet()) {
        if (number % RecordLedger.PARALLELISM == source) {
          expect(next, number, "the next number of source " + source);
          next += RecordLedger.PARALLELISM;
        }
      }
    }
    expect(
        List.of(), some(processedLast, lines.keySet()), "processed and not committed in the end");
    expect(List.of(), some(lines.keySet(), processed.keySet()), "committed and never processed");
    counts.forEach(
        (key, counted) -> {
          TreeSet<Long> distinct = new TreeSet<>(counted);
          expect(counted.size(), distinct.size(), "counts of key " + key + ": " + counted);
          expect(1L, distinct.first(), "the first count of key " + key);
          expect((long) counted.size(), distinct.last(), "the last count of key " + key);
        });
  }

  /**
   * Asserts that, within each key, the records from one source instance were counted in the order
   * in which that instance emitted them.
   */
  public void assertInOrder() {
    order.forEach(
        (key, numbers) -> {
          long[] last = new long[RecordLedger.PARALLELISM];
          java.util.Arrays.fill(last, -1);
          for (long number : numbers.values()) {
            int source = (int) (number % RecordLedger.PARALLELISM);
            if (last[source] >= number) {
              throw new AssertionError("key " + key + " counted out of order: " + numbers);
            }
            last[source] = number;
          }
        });
  }

  /** Returns up to ten numbers that are in the first set but not in the second. */
  private static List<Long> some(Set<Long> has, Set<Long> lacks) {
    return has.stream().filter(number -> !lacks.contains(number)).limit(10).toList();
  }

  private static <T> void expect(T expected, T found, String what) {
    if (!expected.equals(found)) {
      throw new AssertionError(what + ": expected " + expected + ", found " + found);
    }
  }
}
