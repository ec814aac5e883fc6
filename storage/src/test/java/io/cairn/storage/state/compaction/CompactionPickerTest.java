package io.cairn.storage.state.compaction;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs the picker and the budget on a model of a task. Most tests write 50 MB a checkpoint. */
class CompactionPickerTest {

  private static final long MB = 1_000_000;
  private static final long FILE_BYTES = 16 << 20;
  private static final List<Long> FLUSHES = List.of(32 * MB, 18 * MB);
  private static final long WRITTEN = 50 * MB;

  private final List<SstFile> files = new ArrayList<>();

  /** The running compactions, with the bytes that each still has to write. */
  private final Map<Compaction, Long> running = new LinkedHashMap<>();

  /** The bytes that the task wrote to produce each file, including overwritten values. */
  private final Map<String, Long> origins = new HashMap<>();

  private long stateBytes;
  private long uploaded;
  private long largestIncrement;

  @Test
  void hoursOfWritesIntoFourGigabytesAreUploadedThreeTimesInSmallSteps() {
    run(4_000 * MB, 1_000);
    assertTrue(uploaded <= 3 * 1_000 * WRITTEN, uploaded + " bytes");
    assertTrue(largestIncrement <= 240 * MB, largestIncrement + " bytes at once");
  }

  @Test
  void aHundredGigabytesAreCompactedWithoutALargeIncrement() {
    run(100_000 * MB, 6_000);
    assertTrue(largestIncrement <= 1_000 * MB, largestIncrement + " bytes at once");
    assertFalse(files.stream().anyMatch(file -> file.name().equals("0")), "never merged fully");
  }

  /** Nine flushes would wait for a compaction if only the number of runs counted. */
  @Test
  void aStateThatIsOverwrittenInAFewFlushesTakesLittleMoreThanTwiceItsSize() {
    stateBytes = 130 * MB;
    add(CompactionPicker.LEVELS - 1, 50 * stateBytes);
    for (int flush = 0; flush < 200; flush++) {
      add(0, 32 * MB);
      compact(Long.MAX_VALUE);

      long bytes = Level.totalBytes(levels());
      assertTrue(bytes <= 2.2 * stateBytes, bytes + " bytes after flush " + flush);
    }
  }

  /** The task catches up with a backlog, and then writes 1 MB for a checkpoint each second. */
  @ParameterizedTest
  @ValueSource(ints = {16, 32, 36, 40, 60, 138})
  void whatABurstOfWritesLeavesBehindIsSpreadOverTheQuietCheckpoints(int burstFlushes) {
    stateBytes = 100_000 * MB;
    for (int flush = 0; flush < burstFlushes; flush++) {
      compact(budget(32 * MB, Duration.ZERO));
      add(0, 32 * MB);
    }
    for (int checkpoint = 0; checkpoint < 600; checkpoint++) {
      long written = compact(budget(MB, Duration.ofSeconds(1)));
      assertTrue(written <= 2 * FILE_BYTES, written + " bytes for checkpoint " + checkpoint);
      add(0, MB);
    }
  }

  private long budget(long flushed, Duration elapsed) {
    begin();
    return new CompactionBudget(FILE_BYTES)
        .bytes(List.of(levels()), running.size(), flushed, elapsed, false);
  }

  @ParameterizedTest
  @CsvSource({"200, 4", "1024, 8", "2048, 16", "100000, 16"})
  void aSmallerStateIsCompactedIntoSmallerFiles(long stateMebibytes, long fileMebibytes) {
    List<String> names = IntStream.range(0, 30).mapToObj(Integer::toString).toList();
    long bytes = stateMebibytes << 20;
    List<Level> flushed = List.of(new Level(0, names, bytes, bytes, false));
    Compaction drain = CompactionPicker.pick(flushed, FILE_BYTES).orElseThrow();
    assertEquals(fileMebibytes << 20, drain.fileBytes());
  }

  @Test
  void aBacklogDoesNotMultiplyTheBudgetForTheLeftoversOfARescale() {
    stateBytes = 4_000 * MB;
    add(8, 100 * MB); // So few empty levels double the usual budget of 4 MiB.
    CompactionBudget budget = new CompactionBudget(FILE_BYTES);
    Duration second = Duration.ofSeconds(1);
    assertEquals(8 << 20, budget.bytes(List.of(levels()), 1, 0, second, false));
    assertEquals(FILE_BYTES, budget.bytes(List.of(levels()), 1, 0, second, true));
  }

  @Test
  void thereIsNoLimitWhenWritesWouldSoonStall() {
    stateBytes = 4_000 * MB;
    for (int i = 0; i < CompactionBudget.UNLIMITED_AT_RUNS; i++) {
      add(0, MB);
    }
    assertEquals(
        Long.MAX_VALUE,
        new CompactionBudget(FILE_BYTES).bytes(List.of(levels()), 1, 0, Duration.ZERO, false));
  }

  private void run(long size, int checkpoints) {
    stateBytes = size;
    add(CompactionPicker.LEVELS - 1, 50 * size);
    for (int checkpoint = 0; checkpoint < checkpoints; checkpoint++) {
      long written = 0;
      for (long flush : FLUSHES) {
        long budget =
            new CompactionBudget(FILE_BYTES)
                .bytes(List.of(levels()), running.size(), WRITTEN, Duration.ZERO, false);
        // The compactor keeps back what the last snapshot left in incomplete files.
        written += compact(budget - running.size() * FILE_BYTES / 2 - written);
        add(0, flush);
      }
      uploaded += written + WRITTEN;
      largestIncrement = Math.max(largestIncrement, written + WRITTEN);
    }
  }

  /** Lets the running compactions share a budget equally, and returns the bytes that they write. */
  private long compact(long budget) {
    long written = 0;
    for (begin(); !running.isEmpty() && budget - written >= running.size(); begin()) {
      long least = running.values().stream().min(Long::compare).orElseThrow();
      long step = Math.min((budget - written) / running.size(), least);
      written += step * running.size();
      running.replaceAll((compaction, left) -> left - step);
      for (Compaction compaction : List.copyOf(running.keySet())) {
        if (running.remove(compaction, 0L)) {
          files.removeIf(file -> compaction.inputs().contains(file.name()));
          assertTrue(files.stream().noneMatch(file -> file.level() == compaction.outputLevel()));
          add(compaction.outputLevel(), origin(compaction));
        }
      }
    }
    return written;
  }

  private void begin() {
    while (running.size() < 4) {
      Optional<Compaction> next = CompactionPicker.pick(levels(), FILE_BYTES);
      if (next.isEmpty()) {
        return;
      }
      assertTrue(next.get().outputLevel() > 0, "the output would be one file");
      assertFalse(next.get().inputs().stream().anyMatch(busy()::contains));
      running.put(next.get(), size(origin(next.get())));
    }
  }

  private long origin(Compaction compaction) {
    return compaction.inputs().stream().mapToLong(origins::get).sum();
  }

  /** Returns what remains of random writes when overwritten values are dropped. */
  private long size(long written) {
    return (long) (stateBytes * -Math.expm1(-(double) written / stateBytes));
  }

  private void add(int level, long origin) {
    String name = Integer.toString(origins.size());
    origins.put(name, origin);
    files.add(new SstFile(name, "v", level, size(origin), 0, 0, false, new byte[0], new byte[0]));
  }

  private Set<String> busy() {
    Set<String> busy = new HashSet<>();
    running.keySet().forEach(compaction -> busy.addAll(compaction.inputs()));
    return busy;
  }

  private List<Level> levels() {
    return Level.of(files, busy());
  }
}
