package io.cairn.simulation;

import static org.junit.jupiter.api.Assertions.assertNull;

import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

class JoinWalkTest {

  @BeforeAll
  static void silence() {
    Simulate.silence();
  }

  @Test
  void joinsAreThoseOfPlainLoopsWhateverHappensToTheTasks() {
    long seeds = Long.getLong("cairn.seeds", Boolean.getBoolean("cairn.full") ? 10_000 : 5);
    assertNull(JoinWalk.firstFailure(Long.getLong("cairn.seed", Simulate.FIRST_SEED), seeds));
  }
}
