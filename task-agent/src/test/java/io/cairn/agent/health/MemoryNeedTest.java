package io.cairn.agent.health;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.Optional;
import org.junit.jupiter.api.Test;

class MemoryNeedTest {
  private static final long MIB = 1L << 20;

  @Test
  void whatDoesNotFitIsSaidWithItsParts() {
    assertEquals(Optional.empty(), MemoryNeed.shortage(256 * MIB, 256 * MIB, 1_024 * MIB));
    assertEquals(
        Optional.of(
            "this agent may be killed for lack of memory: a heap of 700 MiB, state.memoryBytes of"
                + " 256 MiB and 150 MiB of overhead add up to more than the 1024 MiB"
                + " available; set -Xmx in CAIRN_JAVA_OPTS"),
        MemoryNeed.shortage(700 * MIB, 256 * MIB, 1_024 * MIB));
  }
}
