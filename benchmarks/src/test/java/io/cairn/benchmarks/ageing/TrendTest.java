package io.cairn.benchmarks.ageing;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.List;
import java.util.function.IntToDoubleFunction;
import org.junit.jupiter.api.Test;

class TrendTest {
  /** Returns the trend of a run with 10,000 checkpoints and 10 starts of a sink in each tenth. */
  private static Trend trend(Quantity quantity, IntToDoubleFunction valueOfTenth) {
    List<Sample> samples = new ArrayList<>();
    for (int tenth = 1; tenth <= 10; tenth++) {
      Sample sample = new Sample(tenth);
      sample.put(quantity, "", valueOfTenth.applyAsDouble(tenth));
      sample.takenAt(new Sample.Age(new Events(10_000L * tenth, 0, 0, 0), 0, 10L * tenth, 0));
      samples.add(sample);
    }
    return Trend.of(samples).get(0);
  }

  @Test
  void steadyGrowthFails() {
    Trend trend = trend(Quantity.HEAP, tenth -> 100 + 3 * tenth);
    assertFalse(trend.passes(1.2));
    assertEquals(30, trend.slope(), 1e-6);
  }

  @Test
  void theFirstTenthDoesNotCount() {
    Trend trend = trend(Quantity.HEAP, tenth -> tenth == 1 ? 10 : 100);
    assertTrue(trend.passes(1.2));
    assertEquals(0, trend.slope(), 1e-6);
  }

  @Test
  void aValueWithABoundMustStayBelowItAtAllTimes() {
    assertTrue(trend(Quantity.MARKS, tenth -> 10 * tenth).passes(1.2));
    assertFalse(trend(Quantity.MARKS, tenth -> tenth == 5 ? 51 : 1).passes(1.2));
  }
}
