package io.cairn.coordinator.admin.commands;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.cairn.coordinator.state.setting.JobSettings;
import io.cairn.coordinator.state.setting.Setting;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class StoreBillTest {
  private static final JobSettings USUAL = JobSettings.of(Setting.ofNewJob(Map.of()));

  @Test
  void aShortGoalOrIntervalOnS3IsPricedAndNothingElse() {
    JobSettings goal = USUAL.with(Setting.COMMIT_GOAL_MILLIS, 500);
    assertEquals(
        Optional.of(
            "a checkpoint every 250 ms, as the commit goal may need, costs about $50 a month in"
                + " requests at AWS's prices for S3, and as much for each further agent; to"
                + " pay less, raise commitGoalMillis or use HDFS"),
        StoreBill.warning("s3a://bucket/cairn", goal));
    assertTrue(
        StoreBill.warning("s3a://b", USUAL.with(Setting.INTERVAL_MILLIS, 20))
            .orElseThrow()
            .contains("$320"));
    assertTrue(
        StoreBill.warning("s3a://b", USUAL.with(Setting.INTERVAL_MILLIS, 500))
            .orElseThrow()
            .matches(".*\\$80 .* a third more .*"));
    assertEquals(Optional.empty(), StoreBill.warning("hdfs://names/cairn", goal));
    assertEquals(Optional.empty(), StoreBill.warning("s3a://b", USUAL));
    assertEquals(
        Optional.empty(), StoreBill.warning("s3a://b", USUAL.with(Setting.INTERVAL_MILLIS, 0)));
  }
}
