package io.cairn.process.logging;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import ch.qos.logback.classic.Level;
import io.cairn.process.text.PrivateText;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.MDC;

class JobLinesTest {
  private static final Logger log = LoggerFactory.getLogger("io.cairn.JobLinesTest");

  @Test
  void whatIsLoggedAboutJobsIsKeptInOrder() {
    try (JobLines lines = JobLines.begin()) {
      log.warn("about nobody");
      MDC.put(LogFields.JOB, "7");
      MDC.put(LogFields.TASK, "count/3");
      log.warn("one\u0007", new IllegalStateException("why"));
      MDC.clear();
      log.atWarn().addKeyValue(LogFields.JOB, 8L).log("two");

      List<JobLines.Line> kept = lines.after(0);
      assertEquals(2, kept.size());
      JobLines.Line first = kept.get(0);
      assertEquals(
          new JobLines.Line(
              1,
              7,
              first.atMillis(),
              "count/3",
              Level.WARN,
              log.getName(),
              first.text(),
              first.publicRanges()),
          first);
      assertTrue(first.text().startsWith("one\\x07\n"), first.text());
      assertTrue(first.text().contains("IllegalStateException: why"), first.text());
      assertEquals(List.of("two"), lines.after(1).stream().map(JobLines.Line::text).toList());
      assertEquals("", kept.get(1).task());
    }
  }

  @Test
  void aViewerSeesCairnsWordingAndTheFramesButNoValue() {
    String value = "card" + new Random().nextLong(Long.MAX_VALUE / 2, Long.MAX_VALUE);
    try (JobLines lines = JobLines.begin()) {
      for (String name : List.of("org.example.Job", getClass().getName())) {
        LoggerFactory.getLogger(name)
            .atWarn()
            .addKeyValue(LogFields.JOB, 7L)
            .setCause(new IllegalStateException(value + "\n\tat " + value))
            .log("the record {} is skipped", value);
      }
      List<String> seen =
          lines.after(0).stream()
              .map(line -> PrivateText.forViewer(PrivateText.of(line.text(), line.publicRanges())))
              .toList();

      String trace = "\njava.lang.IllegalStateException: …\n\tat " + getClass().getName();
      assertTrue(seen.get(0).startsWith("…" + trace), seen.get(0));
      assertTrue(seen.get(1).startsWith("the record … is skipped" + trace), seen.get(1));
    }
  }

  @Test
  void onlyTheNewestAreKeptAndSomeAreGivenAtOnce() {
    try (JobLines lines = JobLines.begin()) {
      for (int i = 1; i <= 700; i++) {
        log.atWarn().addKeyValue(LogFields.JOB, 7L).log("line {}", i);
      }
      List<JobLines.Line> some = lines.after(0);
      assertEquals(201, some.get(0).number());
      assertEquals("line 201", some.get(0).text());
      assertEquals(100, some.size());
      assertEquals(700, lines.after(699).get(0).number());
    }
    log.atWarn().addKeyValue(LogFields.JOB, 7L).log("nobody keeps this");
  }
}
