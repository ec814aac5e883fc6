package io.cairn.statereader.rows;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.cairn.statereader.rows.ChangelogWalk.Case;
import java.io.IOException;
import java.nio.file.Path;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Compares every way to restore or read a snapshot with a plain model. Repeat a walk with {@code
 * -Dseed}, and run more with {@code -Dseeds}. RocksDB's compactions do not follow the seed.
 */
class ChangelogWalkTest {
  /** The long test adds walks until each case has been met. Two are usually enough. */
  private static final int MAX_SEEDS = 30;

  @TempDir Path directory;
  private final long first = Long.getLong("seed", new Random().nextLong(Long.MAX_VALUE / 2));
  private final Map<Case, Integer> reached = new EnumMap<>(Case.class);

  @Test
  @Tag("slow")
  void everyRestoreAndEveryReaderFindsTheRowsOfTheBarrier() {
    walk(first, 200);
    assertEquals(
        List.of(),
        missing(Case.CHANGELOG, Case.MERGED_FILE, Case.PARENT_INDEX, Case.READ),
        "-Dseed=" + first);
  }

  @Test
  @Tag("full")
  void longerWalksMeetEveryCase() {
    int least = Integer.getInteger("seeds", 4);
    for (int i = 0; i < least || (i < MAX_SEEDS && !missing(Case.values()).isEmpty()); i++) {
      walk(first + i, 400);
    }
    assertEquals(List.of(), missing(Case.values()), "-Dseed=" + first);
  }

  private void walk(long seed, int barriers) {
    System.out.println("-Dseed=" + seed);
    try (ChangelogWalk walk = new ChangelogWalk(directory.resolve("w" + seed), seed, reached)) {
      walk.run(barriers);
    } catch (AssertionError | IOException | RuntimeException e) {
      throw new AssertionError("-Dseed=" + seed, e);
    }
    System.out.println(reached);
  }

  private List<Case> missing(Case... wanted) {
    return Stream.of(wanted).filter(one -> reached.getOrDefault(one, 0) == 0).toList();
  }
}
