package io.cairn.simulation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Whole clusters in one thread and virtual time; see docs/testing.md. */
class SimulationTest {
  private static final long FIRST_SEED = 1;

  @BeforeAll
  static void silence() {
    Simulate.silence();
  }

  @Test
  void a_seed_always_gives_the_same_run() {
    Simulation.Result once = Simulation.run(7, true);
    Simulation.Result again = Simulation.run(7, true);
    assertEquals(once.trace(), again.trace());
    assertEquals(once.counts(), again.counts());
  }

  @Test
  void every_invariant_holds_for_the_first_seeds() throws InterruptedException {
    var unused = holding(50);
  }

  @Test
  @Tag("simulator")
  void every_invariant_holds_whatever_coordinators_and_agents_and_the_store_do()
      throws InterruptedException {
    long seeds = Boolean.getBoolean("cairn.full") ? 20_000 : 2_000;
    assertEquals(
        List.of(), Reached.missed(holding(seeds).counts()), "never reached in " + seeds + " seeds");
  }

  @Test
  void a_job_that_works_off_what_piled_up_before_a_barrier_does_not_stand_still() {
    assertNull(Simulation.run(7942, false).violation());
  }

  private static Simulate.Summary holding(long seeds) throws InterruptedException {
    Simulate.Summary summary = Simulate.seeds(FIRST_SEED, seeds);
    assertNull(
        summary.failed(),
        () -> summary.failed() == null ? "" : Simulate.describe(summary.failed()));
    return summary;
  }
}
