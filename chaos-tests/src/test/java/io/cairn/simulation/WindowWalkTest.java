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
  void windows_are_those_of_a_plain_loop_whatever_happens_to_the_tasks() {
    long seeds = Long.getLong("cairn.seeds", Boolean.getBoolean("cairn.full") ? 10_000 : 5);
    assertNull(WindowWalk.firstFailure(Long.getLong("cairn.seed", 1), seeds));
  }

  @Test
  void no_punctual_record_is_late_whatever_outages_and_stalls_there_are() {
    long seeds = Long.getLong("cairn.seeds", Boolean.getBoolean("cairn.full") ? 2_000 : 5);
    assertNull(OutageWalk.firstFailure(Long.getLong("cairn.seed", 1), seeds));
  }
}
