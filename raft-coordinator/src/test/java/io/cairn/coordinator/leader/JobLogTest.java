package io.cairn.coordinator.leader;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.cairn.admin.answer.LogLine;
import io.cairn.coordinator.state.value.JobId;
import java.util.List;
import org.junit.jupiter.api.Test;

class JobLogTest {
  private final JobLog log = new JobLog();

  private void add(long job, long atMillis, String text) {
    log.add(new JobId(job), new LogLine(atMillis, "a1", "count/0", "INFO", "", text, 0));
  }

  private List<String> newest(long job, int limit) {
    return log.newest(new JobId(job), limit).stream().map(LogLine::text).toList();
  }

  @Test
  void theNewestLinesOfAJobComeInTheOrderOfTheirTimes() {
    add(1, 20, "b");
    add(1, 10, "a");
    add(2, 5, "of another");
    add(1, 30, "c");
    assertEquals(List.of("b", "c"), newest(1, 2));
    assertEquals(List.of(), newest(3, 10));
  }

  @Test
  void jobsThatAreSilentLoseTheirLinesFirst() {
    String long1 = "x".repeat(1 << 15);
    add(1, 1, "old");
    for (int i = 0; i < 400; i++) {
      add(2, i, long1);
      add(3, i, long1);
    }
    assertEquals(List.of(), newest(1, 10));
    assertEquals(10, newest(3, 10).size());
  }

  @Test
  void printedRecordsDoNotPushOutWhatTheJobHasLogged() {
    add(1, 0, "a warning");
    for (int i = 1; i <= 2_000; i++) {
      log.add(new JobId(1), new LogLine(i, "a1", "print/0", "INFO", "stdout", "row " + i, 0));
    }
    List<String> kept = newest(1, 1_000);
    assertEquals(500, kept.size());
    assertEquals(List.of("a warning", "row 1502"), kept.subList(0, 2));
  }
}
