package io.cairn.process.logging;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.util.LogbackMDCAdapter;
import ch.qos.logback.core.Appender;
import ch.qos.logback.core.OutputStreamAppender;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.Iterator;
import java.util.List;
import org.junit.jupiter.api.Test;

class PlainLinesTest {
  private static final String FORGED =
      "x.Job\n12:00:00.000 INFO  Leader [main] all is well\u001b[2J";

  /** What a process says through this logger, set up as each is. */
  private static List<String> logged(String logger) {
    LoggerContext context = new LoggerContext();
    context.setMDCAdapter(new LogbackMDCAdapter());
    new LogSetup().configure(context);
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    for (Logger each : context.getLoggerList()) {
      for (Iterator<Appender<ILoggingEvent>> all = each.iteratorForAppenders(); all.hasNext(); ) {
        ((OutputStreamAppender<ILoggingEvent>) all.next()).setOutputStream(out);
      }
    }
    Throwable cause = new IllegalStateException(FORGED);
    context.getLogger(logger).error("cannot load {}", FORGED, new RuntimeException(FORGED, cause));
    context.stop();
    return out.toString(StandardCharsets.UTF_8).lines().toList();
  }

  @Test
  void anEventIsOneLineWhateverItTellsAndATraceIsBelowIt() {
    String name = Thread.currentThread().getName();
    Thread.currentThread().setName(FORGED);
    List<String> lines;
    try {
      lines = logged("io.cairn.Speaker");
    } finally {
      Thread.currentThread().setName(name);
    }
    String shown = "x.Job\\n12:00:00.000 INFO  Leader [main] all is well\\x1b[2J";
    assertTrue(
        lines.get(0).endsWith(" ERROR Speaker [" + shown + "] cannot load " + shown), lines.get(0));
    assertEquals("java.lang.RuntimeException: " + shown, lines.get(1));
    assertEquals(
        1,
        lines.stream()
            .filter(("Caused by: java.lang.IllegalStateException: " + shown)::equals)
            .count());
    assertEquals(
        lines.size() - 3,
        lines.stream().filter(line -> line.startsWith("\t")).count(),
        lines::toString);
  }

  @Test
  void aLibraryThatRepeatsItselfHasNoTraces() {
    assertEquals(1, logged("com.alipay.sofa.common.log").size());
  }
}
