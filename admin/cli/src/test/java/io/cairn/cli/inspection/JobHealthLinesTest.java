package io.cairn.cli.inspection;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.cairn.admin.Answers;
import io.cairn.admin.answer.ProgressInfo;
import java.util.List;
import org.junit.jupiter.api.Test;

class JobHealthLinesTest {
  private static List<String> lines(String movement) throws Exception {
    return JobHealthLines.of(Answers.read(movement, ProgressInfo.class));
  }

  @Test
  void anOlderCoordinatorHasNothingToSay() throws Exception {
    assertEquals(List.of(), lines("{\"told\": \"it keeps up\"}"));
  }

  @Test
  void sinksCountsAndAlarmsGetALineEach() throws Exception {
    assertEquals(
        List.of(
            "sink table to jdbc:postgresql://db:5432/shop: 1,204 records delivered, now"
                + " 0.0/s; 2.0 KiB waiting, the oldest output for 21.0 s",
            "sink files: waiting for 900 ms; last error: safe mode",
            "late records dropped: 7 at daily, now 0.5/s",
            "timestamps far ahead of the clock: 1 at orders, now 0.0/s",
            "bad records left out: 2,000 at orders, now 25/s",
            "!! output waits for jdbc:postgresql://db:5432/shop: Connection refused",
            "   look at that store"),
        lines(
            """
            {"health": {
               "sinks": [
                 {"operator": "table", "store": "jdbc:postgresql://db:5432/shop",
                  "waitingMillis": 21000, "waitingBytes": 2048, "deliveredRecords": 1204,
                  "deliveredPerSecond": 0, "lastError": "Connection refused"},
                 {"operator": "files", "store": "", "waitingMillis": 900,
                  "lastError": "safe mode"}],
               "lateRecords": [{"operator": "daily", "total": 7, "perSecond": 0.5}],
               "futureRecords": [{"operator": "orders", "total": 1, "perSecond": 0}],
               "badRecords": [{"operator": "orders", "total": 2000, "perSecond": 25}]},
             "troubles": [
               {"kind": "output-waits", "operator": "table", "severity": "critical",
                "what": "output waits for jdbc:postgresql://db:5432/shop",
                "why": "Connection refused", "next": "look at that store"}]}"""));
  }
}
