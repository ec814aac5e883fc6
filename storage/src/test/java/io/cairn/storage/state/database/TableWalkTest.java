package io.cairn.storage.state.database;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.cairn.storage.state.rescale.TableWalk;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Compares tables with sorted maps, through snapshots and rescales. */
final class TableWalkTest {
  @TempDir Path directory;

  @Test
  void smallTablesHoldWhatSortedMapsHold() throws IOException {
    walk(seed(), 30, 20, 150, 4);
  }

  @Test
  void tablesLargerThanTheirCachesHoldWhatSortedMapsHold() throws IOException {
    walk(seed(), 600, 600, 8_000, 2);
  }

  @Test
  @Tag("full")
  void longWalksHoldWhatSortedMapsHold() throws IOException {
    long seed = seed();
    walk(seed, 30, 20, 40, 25);
    walk(seed + 1, 40, 3_000, 20_000, 3);
    walk(seed + 2, 3_000, 300, 60_000, 4);
    walk(seed + 3, 30_000, 10, 200_000, 3);
  }

  private static long seed() {
    long seed = Long.getLong("cairn.seed", new Random().nextLong());
    System.out.println("TableWalkTest: -Dcairn.seed=" + seed);
    return seed;
  }

  private void walk(long seed, int prefixes, int valueBytes, int steps, int restores)
      throws IOException {
    Random random = new Random(seed);
    try (StateResources resources = StateResources.ofDefaultSizes()) {
      long budget = resources.rowCacheBudget().get();
      try (TableWalk walk =
          new TableWalk(directory.resolve("walk" + seed), resources, seed, prefixes, valueBytes)) {
        for (int i = 0; i < restores; i++) {
          walk.change(steps);
          walk.restore(1 + random.nextInt(4));
          walk.change(steps / 4);
          walk.verify();
        }
      }
      assertEquals(budget, resources.rowCacheBudget().get(), "the caches keep memory");
    }
  }
}
