package io.cairn.agent.report;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.cairn.process.logging.JobLines;
import io.cairn.process.logging.LogFields;
import io.cairn.protocol.v1.JobLine;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;

class UnsentLogLinesTest {

  @Test
  void eachLeaderIsToldEachLineOnce() {
    try (JobLines kept = JobLines.begin()) {
      UnsentLogLines lines = new UnsentLogLines(kept);
      log(1, 2);
      assertEquals(List.of("line 1", "line 2"), texts(lines.next(5)));
      log(3, 3);
      assertEquals(List.of("line 3"), texts(lines.next(5)));
      assertEquals(List.of(), lines.next(5));
      assertEquals(List.of("line 1", "line 2", "line 3"), texts(lines.next(6)));
      log(4, 1_000);
      JobLine first = lines.next(6).get(0);
      assertEquals("line 501", first.getText());
      assertEquals(497, first.getLeftOut());
    }
  }

  private static void log(int from, int to) {
    for (int i = from; i <= to; i++) {
      LoggerFactory.getLogger("io.cairn.UnsentLogLinesTest")
          .atWarn()
          .addKeyValue(LogFields.JOB, 7L)
          .log("line {}", i);
    }
  }

  private static List<String> texts(List<JobLine> lines) {
    return lines.stream().map(JobLine::getText).toList();
  }
}
