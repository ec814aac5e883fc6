package io.cairn.statereader.rows;

import static org.junit.jupiter.api.Assertions.assertEquals;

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
@Tag("slow")
class ChangelogWalkTest {
  private static final int BARRIERS = 400;

  /** Walks are added until each case has been met. Three are usually enough. */
  private static final int MAX_SEEDS = 30;

  @TempDir Path directory;

  @Test
  void everyRestoreAndEveryReaderFindsTheRowsOfTheBarrier() throws IOException {
    long first = Long.getLong("seed", new Random().nextLong(Long.MAX_VALUE / 2));
    Map<ChangelogWalk.Case, Integer> reached = new EnumMap<>(ChangelogWalk.Case.class);
    int least = Integer.getInteger("seeds", 2);
    for (int i = 0; i < least || (i < MAX_SEEDS && !missing(reached).isEmpty()); i++) {
      long seed = first + i;
      System.out.println("-Dseed=" + seed);
      try (ChangelogWalk walk = new ChangelogWalk(directory.resolve("w" + i), seed, reached)) {
        walk.run(BARRIERS);
      } catch (AssertionError | IOException | RuntimeException e) {
        throw new AssertionError("-Dseed=" + seed, e);
      }
    }
    System.out.println(reached);
    assertEquals(List.of(), missing(reached), "-Dseed=" + first);
  }

  private static List<ChangelogWalk.Case> missing(Map<ChangelogWalk.Case, Integer> reached) {
    return Stream.of(ChangelogWalk.Case.values())
        .filter(one -> reached.getOrDefault(one, 0) == 0)
        .toList();
  }
}
