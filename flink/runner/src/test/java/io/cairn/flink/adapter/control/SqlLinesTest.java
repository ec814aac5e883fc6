package io.cairn.flink.adapter.control;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class SqlLinesTest {
  private static final String LINE = "GroupAggregate(groupBy=[%s], select=[shop, %s])";

  @ParameterizedTest
  @CsvSource({
    "shop, MAX(cents) AS total, true",
    "shop, SUM(items) AS total, true",
    "town, SUM(cents) AS total, true",
    "shop, SUM(cents) AS EXPR$1, false",
    "shop, SUM(cents) AS total, false"
  })
  void anotherFunctionOrKeyCountsAndAnotherNameDoesNot(String key, String value, boolean differs) {
    assertEquals(
        differs,
        SqlLines.differ(LINE.formatted("shop", "SUM(cents) AS total"), LINE.formatted(key, value)));
  }

  @Test
  void theDescriptionsOfOtherOperatorsAreNotJudged() {
    assertFalse(SqlLines.differ("Window(Tumbling, Sum)", "Window(Tumbling, Total)"));
  }
}
