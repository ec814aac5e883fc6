package io.cairn.chaos.nemesis;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import org.junit.jupiter.api.Test;

class NemesesTest {
  @Test
  void aFaultOfSomebodyElseIsFoundByItsNameAndGoesWithOurs() {
    assertInstanceOf(PauseFollower.class, Nemeses.all().named("pause-follower"));
    assertEquals(
        BlastRadius.AGENTS, Nemeses.all().named("pause-follower+kill-agent").blastRadius());
  }
}
