package io.cairn.cli.inspection;

import com.fasterxml.jackson.databind.JsonNode;
import io.cairn.admin.answer.TapPage;
import io.cairn.cli.output.Format;
import io.cairn.cli.output.Yaml;
import io.cairn.cli.terminal.Screen;
import io.cairn.process.text.VisibleText;
import java.io.PrintWriter;
import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.Objects;
import java.util.function.Function;

/**
 * Prints the records of a tap as they arrive. Each record is one line, whatever it contains. The
 * columns cannot be measured in advance, so a longer name widens its column from then on.
 */
final class TapLines {
  private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern("HH:mm:ss.SSS");
  private static final int EVENT_TIME_COLUMNS = "2026-11-23T08:01:22.123Z".length();

  private final Format format;
  private final Function<TapPage.Entry, JsonNode> json;
  private int taskColumns;
  private int outputColumns = "OUTPUT".length();
  private boolean begun;

  /** Creates a printer. {@code json} returns an entry as the coordinator sent it. */
  TapLines(String operator, Format format, Function<TapPage.Entry, JsonNode> json) {
    this.json = json;
    this.format = format;
    this.taskColumns = Math.max("TASK".length(), operator.length() + "/0".length());
  }

  /** Prints one record. */
  void print(PrintWriter out, TapPage.Entry entry) {
    switch (format) {
      case JSON -> out.print(VisibleText.json(json.apply(entry).toString()) + "\n");
      case YAML -> out.print("---\n" + Yaml.of(json.apply(entry)));
      case TABLE, WIDE -> printRow(out, entry);
    }
    out.flush();
  }

  private void printRow(PrintWriter out, TapPage.Entry entry) {
    String task = VisibleText.of(Objects.requireNonNullElse(entry.task(), ""));
    String output = VisibleText.of(entry.sideOutput().isEmpty() ? "main" : entry.sideOutput());
    taskColumns = Math.max(taskColumns, task.length());
    outputColumns = Math.max(outputColumns, output.length());
    if (!begun) {
      begun = true;
      println(out, row("TIME", "TASK", "OUTPUT", "EVENT TIME") + "RECORD");
    }
    Instant at = Instant.ofEpochMilli(entry.at());
    Long timestamp = entry.timestamp();
    String event = timestamp != null ? Instant.ofEpochMilli(timestamp).toString() : "-";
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

  private static String content(TapPage.Entry entry) {
    if (entry.value() != null) {
      return entry.value().toString();
    }
    if (entry.trouble() != null) {
      return "(not shown: " + entry.trouble() + ")";
    }
    return Objects.requireNonNullElse(entry.text(), "") + (entry.cut() ? "... (cut)" : "");
  }

  private void println(PrintWriter out, String line) {
    if (format == Format.WIDE) {
      Screen.printUnwrapped(out, line);
    } else {
      out.println(line);
    }
  }
}
