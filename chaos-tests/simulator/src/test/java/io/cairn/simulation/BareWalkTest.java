package io.cairn.simulation;

import static org.junit.jupiter.api.Assertions.assertNull;

import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

class BareWalkTest {

  @BeforeAll
  static void silence() {
    Simulate.silence();
  }

  @Test
  void bareOperatorsCommitExactlyTheirInputWhateverHappensToTheTasks() {
    long seeds = Long.getLong("cairn.seeds", Boolean.getBoolean("cairn.full") ? 1_000 : 5);
    assertNull(BareWalk.firstFailure(Long.getLong("cairn.seed", Simulate.FIRST_SEED), seeds));
  }
}
