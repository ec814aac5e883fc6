package io.cairn.benchmarks.takeover;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class OutputCheckTest {
  private static final int LINES = 5_000;
  private static final int TASKS = 2;

  private final Workload workload = new Workload(317, 8, 1_000);
  private final List<OutputLine> lines = runWithoutFaults();

  private List<OutputLine> runWithoutFaults() {
    Map<Long, Long> state = new HashMap<>();
    List<OutputLine> output = new ArrayList<>();
    for (long number = 0; number < workload.keys() + LINES; number++) {
      long key = workload.keyOf(number);
      long previous = state.getOrDefault(key, -1L);
      state.put(key, number);
      if (!workload.fills(number)) {
        output.add(new OutputLine(number, previous, Math.floorMod(key, TASKS), 0, 0));
      }
    }
    return output;
  }

  private long check() throws IOException {
    OutputCheck check = new OutputCheck(workload);
    lines.forEach(line -> check.add(OutputLine.parse(line.text())));
    return check.requireExact(TASKS);
  }

  private void assertRefused(String because) {
    String message = assertThrows(IOException.class, this::check).getMessage();
    assertTrue(message.contains(because), message);
  }

  @Test
  void theOutputOfARunWithoutFaultsIsExact() throws IOException {
    assertEquals(LINES, check());
  }

  @Test
  void oneTaskMayHaveCommittedLessThanTheOther() throws IOException {
    lines.removeIf(line -> line.instance() == 1 && line.number() > 3_000);
    assertEquals(lines.size(), check());
  }

  @Test
  void aMissingLineIsFound() {
    lines.remove(2_000);
    assertRefused("1 are missing");
  }

  @Test
  void aRepeatedLineIsFound() {
    lines.add(lines.get(2_000));
    assertRefused("1 lines are repeated");
  }

  @Test
  void anOutdatedStateIsFound() {
    OutputLine line = lines.get(2_000);
    long outdated = workload.previousOf(line.previous());
    lines.set(2_000, new OutputLine(line.number(), outdated, line.instance(), 0, 0));
    assertRefused("1 show a wrong state");
  }
}
