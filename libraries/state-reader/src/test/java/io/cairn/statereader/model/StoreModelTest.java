package io.cairn.statereader.model;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.cairn.storage.state.database.StoreInternals;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Holds the shipped state store against a plain model. {@link StoreWalk} checks that each snapshot
 * has exactly what its barrier saw, and {@link SteadyRun} that a barrier does not cost more with
 * age. Repeat a walk with {@code -Dcairn.seed=N}, and run more with {@code -Dcairn.seeds=COUNT}.
 */
class StoreModelTest {
  @TempDir private Path directory;

  @Test
  void everySnapshotHoldsWhatItsBarrierSaw() throws IOException {
    var unused =
        walk(directory, Long.getLong("cairn.seed", 1), Integer.getInteger("cairn.seeds", 6));
  }

  @Test
  @Tag("full")
  void manyWalksMeetEveryCase() throws IOException {
    int seeds = Boolean.getBoolean("cairn.full") ? 500 : 150;
    long first = Long.getLong("cairn.firstSeed", 100);
    assertEquals(List.of(), walk(directory, first, seeds).missing());
  }

  static Case.Counts walk(Path directory, long first, int seeds) throws IOException {
    Case.Counts reached = new Case.Counts();
    for (long seed = first; seed < first + seeds; seed++) {
      Path own = directory.resolve("walk-" + seed);
      try (StoreWalk walk = new StoreWalk(own, seed, reached)) {
        walk.run();
      } catch (Exception | AssertionError e) {
        throw new AssertionError("-Dcairn.seed=" + seed + ": " + e, e);
      }
      StoreInternals.delete(own);
    }
    System.out.printf("%d seeds from %d on have reached:%n%s%n", seeds, first, reached);
    return reached;
  }

  @ParameterizedTest
  @EnumSource
  void aBarrierOfASmallStateCostsTheSameAtAnyAge(SteadyLoad load) throws IOException {
    try (SteadyRun run = new SteadyRun(directory, 0)) {
      run.run(load, 20);
    }
  }

  /** The task flushes every 50 barriers, and has overwritten all its other values by then. */
  @ParameterizedTest
  @EnumSource
  @Tag("slow")
  void aBarrierWithAChangelogCostsTheSameAtAnyAge(SteadyLoad load) throws IOException {
    int keys = 2_000;
    try (SteadyRun run = new SteadyRun(directory, keys)) {
      run.run(load, 200);
      long rows = keys * 220L;
      assertTrue(run.mostStoredBytes() <= 4.6 * rows, run.mostStoredBytes() + " for " + rows);
    }
  }

  @ParameterizedTest
  @EnumSource
  @Tag("full")
  void aBarrierThatFlushesCostsTheSameAtAnyAge(SteadyLoad load) throws IOException {
    try (SteadyRun run = new SteadyRun(directory, 200)) {
      run.run(load, 10_000);
    }
  }
}
