package io.cairn.process.logging;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.cairn.process.HaltingFaultHandler;
import io.cairn.process.LastLine;
import io.cairn.process.Supervisor;
import io.cairn.process.config.ConfigException;
import io.cairn.process.config.ConfigFile;
import io.cairn.process.config.ConfigSection;
import io.cairn.process.launch.Finished;
import io.cairn.process.launch.Jvm;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.MDC;

class LogFormatTest {
  @TempDir Path directory;

  private LogFormat read(String yaml) throws Exception {
    ConfigSection top =
        ConfigFile.read(Files.writeString(directory.resolve("f.yaml"), "id: a\n" + yaml));
    String unused = top.text("id");
    LogFormat format = LogFormat.read(top);
    top.rejectUnknownKeys();
    return format;
  }

  @Test
  void isPlainUnlessTheFileSaysJson() throws Exception {
    assertEquals(LogFormat.PLAIN, read(""));
    assertEquals(LogFormat.PLAIN, read("log: {format: plain}"));
    assertEquals(LogFormat.JSON, read("log: {format: json}"));
    ConfigException wrong = assertThrows(ConfigException.class, () -> read("log: {format: xml}"));
    assertTrue(
        String.valueOf(wrong.getMessage()).contains("format: should be plain, dated or json"));
  }

  /** What is said in JSON, by a process of its own: it changes the loggers for good. */
  @Test
  void saysInFieldsWhatALineIsAbout() throws Exception {
    Finished speaker = Jvm.plain().launch(Speaker.class).runWithErrorsApart(Duration.ofMinutes(1));
    assertTrue(speaker.exitCode().isPresent(), speaker::toString);
    String logged = speaker.errors();
    List<String> lines = logged.lines().toList();
    assertEquals(4, lines.size(), logged);
    JsonNode first = new ObjectMapper().readTree(lines.get(0));
    assertEquals("checkpoint 5 is late", first.path("message").asText());
    assertEquals(7, first.path("job").asInt());
    assertEquals(5, first.path("checkpoint").asInt());
    assertEquals("map/0", first.path("task").asText());
    assertEquals("a1", first.path("node").asText());
    assertEquals("INFO", first.path("level").asText());
    JsonNode second = new ObjectMapper().readTree(lines.get(1));
    assertTrue(second.path("stack_trace").asText().contains("IllegalStateException: no\n\tat"));
    JsonNode last = new ObjectMapper().readTree(lines.get(2));
    assertEquals("c1.yaml:3: \"slots\" is wrong", last.path("message").asText());
    assertEquals("at level logger message node stack_trace task thread", fields(second));
    assertEquals("at level logger message node thread", fields(last));
    JsonNode halt = new ObjectMapper().readTree(lines.get(3));
    assertEquals("DISK a1: full; halting with code 74", halt.path("message").asText());
    assertTrue(halt.path("stack_trace").asText().contains("IllegalStateException: io\n\tat"));
    assertEquals("a1", halt.path("node").asText());
  }

  private static String fields(JsonNode line) {
    List<String> names = new ArrayList<>();
    line.fieldNames().forEachRemaining(names::add);
    Collections.sort(names);
    return String.join(" ", names);
  }

  @Test
  void theFaultsOfAFileAreToldAsItsLogsWouldBe() throws Exception {
    Path file = Files.writeString(directory.resolve("c.yaml"), "id: c7\nlog: {format: plain}\n");
    LogFormat.announce(file);
    LogFormat.announce(directory.resolve("none.yaml"));
    assertEquals("x" + System.lineSeparator(), LastLine.text("x", null));
  }

  /** Says two lines, and ends with two. */
  static final class Speaker {
    private Speaker() {}

    public static void main(String[] args) {
      System.setErr(new PrintStream(System.err, true, StandardCharsets.UTF_8));
      LogFormat.JSON.use("a1");
      Logger log = LoggerFactory.getLogger("io.cairn.Speaker");
      MDC.put(LogFields.TASK, "map/0");
      log.atInfo()
          .addKeyValue(LogFields.JOB, 7)
          .addKeyValue(LogFields.CHECKPOINT, 5)
          .log("checkpoint {} is late", 5);
      log.warn("two\nlines", new IllegalStateException("no"));
      LastLine.print("c1.yaml:3: \"slots\" is wrong");
      new HaltingFaultHandler("a1").diskFailed("full", new IllegalStateException("io"));
    }
  }

  @Test
  void whatIsPrintedPastTheLoggerIsJsonToo() throws Exception {
    Finished printer =
        Jvm.plain()
            .launch(Printer.class)
            .with(Map.of(Supervisor.VARIABLE, "kubernetes"))
            .runWithErrorsApart(Duration.ofMinutes(1));
    List<String> said = new ArrayList<>();
    for (String line : (printer.output() + printer.errors()).lines().toList()) {
      JsonNode json = new ObjectMapper().readTree(line);
      said.add(json.path("logger").asText() + " " + json.path("message").asText().length());
    }
    assertEquals(
        List.of("stdout 11", "io.cairn.Printer 6", "stderr 9", "stderr 16384", "stderr 16"), said);
  }

  static final class Printer {
    private Printer() {}

    public static void main(String[] args) {
      LogFormat.JSON.use("a1");
      System.out.println("ready id=a1");
      System.err.print("\"half");
      LoggerFactory.getLogger("io.cairn.Printer").info("logged");
      System.err.println("done\n" + "x".repeat(16_400));
    }
  }

  @Test
  void onlyDatedLinesHaveTheDateAndTheZone() throws Exception {
    assertEquals(LogFormat.DATED, read("log: {format: dated}"));
    Finished dater =
        Jvm.plain()
            .launch(Dater.class)
            .with(Map.of("TZ", "GMT+05:30"))
            .runWithErrorsApart(Duration.ofMinutes(1));
    assertEquals(
        List.of(
            "00:00:00.000 INFO  Dater [main] PLAIN",
            "0000-00-00T00:00:00.000+00:00 INFO  Dater [main] DATED"),
        dater.errors().replaceAll("\\d", "0").lines().toList());
  }

  static final class Dater {
    private Dater() {}

    public static void main(String[] args) {
      for (LogFormat format : List.of(LogFormat.PLAIN, LogFormat.DATED)) {
        format.use("a1");
        LoggerFactory.getLogger("io.cairn.Dater").info("{}", format);
      }
    }
  }
}
