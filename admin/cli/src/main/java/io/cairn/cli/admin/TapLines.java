package io.cairn.cli.admin;

import com.fasterxml.jackson.databind.JsonNode;
import io.cairn.cli.output.Format;
import io.cairn.cli.output.Yaml;
import io.cairn.cli.terminal.Screen;
import io.cairn.process.VisibleText;
import java.io.PrintWriter;
import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;

/**
 * Prints the records of a tap as they arrive. Each record is one line, whatever it contains. The
 * columns cannot be measured in advance, so a longer name widens its column from then on.
 */
final class TapLines {
  private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern("HH:mm:ss.SSS");
  private static final int EVENT_TIME_COLUMNS = "2026-11-23T08:01:22.123Z".length();

  private final Format format;
  private int taskColumns;
  private int outputColumns = "OUTPUT".length();
  private boolean begun;

  TapLines(String operator, Format format) {
    this.format = format;
    this.taskColumns = Math.max("TASK".length(), operator.length() + "/0".length());
  }

  /** Prints one record. */
  void print(PrintWriter out, JsonNode entry) {
    switch (format) {
      case JSON -> out.print(VisibleText.json(entry.toString()) + "\n");
      case YAML -> out.print("---\n" + Yaml.of(entry));
      case TABLE, WIDE -> printRow(out, entry);
    }
    out.flush();
  }

  private void printRow(PrintWriter out, JsonNode entry) {
    String task = VisibleText.of(entry.path("task").asText());
    String output = VisibleText.of(entry.path("sideOutput").asText("main"));
    taskColumns = Math.max(taskColumns, task.length());
    outputColumns = Math.max(outputColumns, output.length());
    if (!begun) {
      begun = true;
      println(out, row("TIME", "TASK", "OUTPUT", "EVENT TIME") + "RECORD");
    }
    Instant at = Instant.ofEpochMilli(entry.path("at").asLong());
    JsonNode timestamp = entry.path("timestamp");
    String event = timestamp.isNumber() ? Instant.ofEpochMilli(timestamp.asLong()).toString() : "-";
    String time = TIME.format(at.atZone(ZoneId.systemDefault()));
    println(out, row(time, task, output, event) + VisibleText.of(content(entry)));
  }

  private String row(String time, String task, String output, String event) {
    return cell(time, "00:00:00.000".length())
        + cell(task, taskColumns)
        + cell(output, outputColumns)
        + (format == Format.WIDE ? cell(event, EVENT_TIME_COLUMNS) : "");
  }

  private static String cell(String text, int columns) {
    return text + " ".repeat(Math.max(0, columns - text.length()) + 2);
  }

  private static String content(JsonNode entry) {
    if (entry.has("value")) {
      return entry.path("value").toString();
    }
    if (entry.has("trouble")) {
      return "(not shown: " + entry.path("trouble").asText() + ")";
    }
    return entry.path("text").asText() + (entry.path("cut").asBoolean() ? "... (cut)" : "");
  }

  private void println(PrintWriter out, String line) {
    if (format == Format.WIDE) {
      Screen.printUnwrapped(out, line);
    } else {
      out.println(line);
    }
  }
}
