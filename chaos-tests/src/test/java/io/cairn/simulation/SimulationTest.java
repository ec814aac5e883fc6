package io.cairn.simulation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Whole clusters in one thread and virtual time; see docs/internals/testing.md. */
class SimulationTest {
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
    var unused = holding(50);
  }

  @Test
  @Tag("simulator")
  void everyInvariantHoldsWhateverCoordinatorsAndAgentsAndTheStoreDo() throws InterruptedException {
    long seeds = Boolean.getBoolean("cairn.full") ? 20_000 : 2_000;
    assertEquals(
        List.of(), Reached.missed(holding(seeds).counts()), "never reached in " + seeds + " seeds");
  }

  @Test
  void aSourceThatMissesItsTriggerDoesNotMakeTheNextSavepointTimeOut() {
    assertNull(Simulation.run(2679, false).violation());
  }

  private static Simulate.Summary holding(long seeds) throws InterruptedException {
    Simulate.Summary summary = Simulate.seeds(Simulate.FIRST_SEED, seeds);
    assertNull(
        summary.failed(),
        () -> summary.failed() == null ? "" : Simulate.describe(summary.failed()));
    return summary;
  }
}
