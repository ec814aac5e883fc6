package io.cairn.simulation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Whole clusters in one thread and virtual time; see docs/internals/testing.md. */
class SimulationTest {
  /** The first 500 seeds are three times as many as the hardest planted bug needs. */
  private static final long LEAST_SEEDS = Boolean.getBoolean("cairn.full") ? 20_000 : 500;

  private static final long FURTHER_SEEDS = 100;

  @BeforeAll
  static void silence() {
    Simulate.silence();
  }

  @Test
  void aSeedAlwaysGivesTheSameRun() {
    Simulation.Result once = Simulation.run(7, true);
    Simulation.Result again = Simulation.run(7, true);
    assertEquals(once.trace(), again.trace());
    assertEquals(once.counts(), again.counts());
  }

  @Test
  void everyInvariantHoldsForTheFirstSeeds() throws InterruptedException {
    var unused = holding(0, 50);
  }

  @Test
  @Tag("simulator")
  void everyInvariantHoldsWhateverCoordinatorsAndAgentsAndTheStoreDo() throws InterruptedException {
    long seeds = LEAST_SEEDS;
    Map<String, Integer> reached = new TreeMap<>(holding(0, seeds).counts());
    for (; seeds < Reached.SEEDS && !Reached.missed(reached).isEmpty(); seeds += FURTHER_SEEDS) {
      reached.putAll(holding(seeds, FURTHER_SEEDS).counts());
    }
    assertEquals(List.of(), Reached.missed(reached), "never reached in " + seeds + " seeds");
    System.out.println(seeds + " seeds have reached everything.");
  }

  private static Simulate.Summary holding(long skipped, long seeds) throws InterruptedException {
    Simulate.Summary summary = Simulate.seeds(Simulate.FIRST_SEED + skipped, seeds);
    assertNull(
        summary.failed(),
        () -> summary.failed() == null ? "" : Simulate.describe(summary.failed()));
    return summary;
  }
}
