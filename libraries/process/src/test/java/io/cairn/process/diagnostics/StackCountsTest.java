package io.cairn.process.diagnostics;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.ObjectMapper;
import java.util.List;
import org.junit.jupiter.api.Test;

class StackCountsTest {
  @Test
  void tooManyStacksLoseFramesButNoSamples() throws Exception {
    StackCounts counts = new StackCounts();
    StackCounts.Counted hot =
        new StackCounts.Counted("a", "RUNNABLE", List.of("A.run", "A.hot"), 9_000);
    counts.add(hot);
    for (int i = 0; i < 2 * StackCounts.MAX_STACKS; i++) {
      counts.add(
          new StackCounts.Counted(
              "b", "WAITING", List.of("B.m" + i, "B.slow", "java.lang.Thread.sleep"), 1));
    }

    List<StackCounts.Counted> kept = counts.within(2_000);
    assertEquals(hot, kept.get(0));
    assertEquals(
        new StackCounts.Counted(
            "b", "WAITING", List.of(StackCounts.LEFT_OUT), StackCounts.MAX_STACKS + 1),
        kept.get(1));
    assertEquals(List.of(StackCounts.LEFT_OUT, "B.slow"), kept.get(2).frames());
    assertEquals(
        9_000 + 2 * StackCounts.MAX_STACKS,
        kept.stream().mapToLong(StackCounts.Counted::samples).sum());
    assertTrue(new ObjectMapper().writeValueAsBytes(kept).length <= 2_000);
  }
}
