package io.cairn.simulation;

import static org.junit.jupiter.api.Assertions.assertNull;

import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

class WindowWalkTest {

  @BeforeAll
  static void silence() {
    Simulate.silence();
  }

  @Test
  void windowsAreThoseOfAPlainLoopWhateverHappensToTheTasks() {
    long seeds = Long.getLong("cairn.seeds", Boolean.getBoolean("cairn.full") ? 10_000 : 5);
    assertNull(WindowWalk.firstFailure(Long.getLong("cairn.seed", Simulate.FIRST_SEED), seeds));
  }

  @Test
  void noPunctualRecordIsLateWhateverOutagesAndStallsThereAre() {
    long seeds = Long.getLong("cairn.seeds", Boolean.getBoolean("cairn.full") ? 2_000 : 5);
    assertNull(OutageWalk.firstFailure(Long.getLong("cairn.seed", Simulate.FIRST_SEED), seeds));
  }
}
