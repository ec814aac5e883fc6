package io.cairn.benchmarks.ageing;

import static org.junit.jupiter.api.Assertions.assertThrows;

import io.cairn.benchmarks.ageing.VisitsJob.Total;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

class ExactOutputTest {
  /** Checks the rows of 237 records after a change. */
  private static void check(Consumer<List<Total>> change) {
    List<Total> rows = new ArrayList<>(VisitsJob.expected("run", 0, 100));
    rows.addAll(VisitsJob.expected("run", 100, 100));
    rows.addAll(VisitsJob.expected("run", 200, 37));
    change.accept(rows);
    ExactOutput.requireVisits("run", rows);
  }

  @Test
  void onlyTheRightRowsPass() {
    check(rows -> {});
    assertThrows(AssertionError.class, () -> check(List::clear));
    assertThrows(AssertionError.class, () -> check(rows -> rows.remove(5)));
    assertThrows(AssertionError.class, () -> check(rows -> rows.add(5, rows.get(5))));
    assertThrows(AssertionError.class, () -> check(rows -> rows.add(rows.get(11))));
    assertThrows(
        AssertionError.class, () -> check(rows -> rows.set(4, new Total("run", 100, 0, 1))));
  }

  @Test
  void aRepeatedLineFails() {
    ExactOutput.requireLines("job", List.of("1", "2"), List.of("2", "1"));
    assertThrows(
        AssertionError.class,
        () -> ExactOutput.requireLines("job", List.of("1", "2"), List.of("1", "2", "1")));
  }
}
