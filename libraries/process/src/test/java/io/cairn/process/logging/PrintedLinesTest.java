package io.cairn.process.logging;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertLinesMatch;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class PrintedLinesTest {
  private final ByteArrayOutputStream written = new ByteArrayOutputStream();
  private final PrintStream target = new PrintStream(written, true, UTF_8);

  private static final class OfJob extends ClassLoader implements JobCodeLoader {
    private final long id;

    OfJob(long id) {
      this.id = id;
    }

    @Override
    public long jobId() {
      return id;
    }

    void run(Runnable code) throws InterruptedException {
      Thread thread = new Thread(code);
      thread.setContextClassLoader(this);
      thread.start();
      thread.join();
    }
  }

  @Test
  void aJobsLineIsPassedOnAndItsCopyIsPrivate() throws Exception {
    try (JobLines lines = JobLines.begin()) {
      PrintStream out = lines.copying(target, PrintedShare.STDOUT);
      out.println("ready");
      new OfJob(7).run(() -> out.append("card ").append("4711\n").println("x".repeat(50_000)));
      assertEquals("ready\ncard 4711\n" + "x".repeat(50_000) + "\n", written.toString(UTF_8));
      assertEquals(
          List.of("7 stdout [] card 4711", "7 stdout [] " + "x".repeat(2_000) + "…"),
          lines.after(0).stream()
              .map(
                  one ->
                      "%d %s %s %s"
                          .formatted(one.jobId(), one.logger(), one.publicRanges(), one.text()))
              .toList());
    }
  }

  @Test
  void eachJobHasALimitOfItsOwnInEachPeriod() throws Exception {
    List<String> copies = new ArrayList<>();
    AtomicLong nanos = new AtomicLong();
    PrintStream out = PrintedLines.copying(target, (job, text) -> copies.add(text), nanos::get);
    OfJob busy = new OfJob(1);
    busy.run(() -> out.print("row\n".repeat(1_000)));
    new OfJob(2).run(() -> out.println("neighbour"));
    nanos.addAndGet(PrintedLines.PERIOD.toNanos());
    busy.run(() -> out.println("later"));
    assertLinesMatch(
        List.of("row", ".*the rest is only in the agent's output.*", "neighbour", "later"),
        copies.subList(PrintedLines.MAX_LINES - 1, copies.size()));
    assertEquals(1_002, written.toString(UTF_8).lines().count());
  }
}
