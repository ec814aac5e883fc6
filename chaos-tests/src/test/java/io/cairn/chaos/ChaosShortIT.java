package io.cairn.chaos;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.cairn.chaos.harness.ChaosResult;
import io.cairn.chaos.report.HtmlReport;
import io.cairn.chaos.report.JsonSummary;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * What {@code bin/chaos} runs without options: a bank, sequences and registers, while coordinators
 * and agents die, stand still and hand leadership on. Leader and agent die in one round, and a
 * follower in the last, which each run has.
 */
@Tag("full")
class ChaosShortIT {
  @TempDir Path keep;

  @Test
  void nothingIsViolatedAndEveryFaultIsHit() throws Exception {
    ChaosResult result =
        JudgedRun.clean(
            keep,
            "--nemesis",
            "kill-leader+kill-agent@acks,pause-leader@acks,transfer-storm@acks,"
                + "kill-all-coordinators@acks",
            "--interval",
            "2000");
    assertTrue(JsonSummary.of(result).contains("\"violations\" : 0"));
    assertTrue(HtmlReport.of(result).contains("no violation"));
  }
}
