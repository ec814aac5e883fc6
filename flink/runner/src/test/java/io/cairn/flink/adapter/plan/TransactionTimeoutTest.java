package io.cairn.flink.adapter.plan;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.HashMap;
import java.util.Map;
import org.apache.flink.configuration.Configuration;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Failed checkpoints restart a job before its sink's transactions expire. */
final class TransactionTimeoutTest {
  private static final String PREFIX = "execution.checkpointing.";

  @ParameterizedTest
  @CsvSource({
    "3600000, 10 s, , , , 3",
    "900000, 10 s, , , , 0",
    "35000, 3 s, 15 s, , 15000, 0",
    "60000, 10 s, , , 38000, 0",
    "900000, 1 s, 59 s, , 59000, 11",
    "900000, 10 s, , 7, , 7",
    "60000, 5 min, , , , 0"
  })
  void theTimeoutAndTheToleratedFailuresFitIntoATransaction(
      long transaction, String interval, String timeout, String chosen, Long cut, long tolerated) {
    Map<String, String> given = new HashMap<>(Map.of(PREFIX + "interval", interval));
    given.compute(PREFIX + "timeout", (key, none) -> timeout);
    given.compute(PREFIX + "tolerable-failed-checkpoints", (key, none) -> chosen);
    FlinkSettings settings =
        new FlinkSettings(Configuration.fromMap(given), () -> DefaultCheckpoints.ALL);

    settings.restartWithin(transaction);

    assertEquals(cut, settings.policy().get("timeoutMillis"));
    assertEquals(tolerated, settings.policy().get("tolerableFailures"));
  }
}
