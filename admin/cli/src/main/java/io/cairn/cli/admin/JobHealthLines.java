package io.cairn.cli.admin;

import com.fasterxml.jackson.databind.JsonNode;
import io.cairn.cli.terminal.Words;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/**
 * Renders the part of {@code cairn job show} that describes a job's sinks, dropped records and
 * alarms. This class has no side effects.
 */
final class JobHealthLines {
  private static final String INDENT = "   ";

  private JobHealthLines() {}

  /**
   * Renders the response of {@code GET jobs/JOB/movement}, which reports a job's progress and
   * health. The result is empty if the coordinator's version is too old to report the health.
   */
  static List<String> of(JsonNode movement) {
    List<String> lines = new ArrayList<>();
    JsonNode health = movement.path("health");
    for (JsonNode sink : health.path("sinks")) {
      lines.add(sink(sink, hasAlarm(sink, movement)));
    }
    counts(lines, "late records dropped", health.path("lateRecords"));
    counts(lines, "timestamps far ahead of the clock", health.path("futureRecords"));
    counts(lines, "bad records left out", health.path("badRecords"));
    for (JsonNode trouble : movement.path("troubles")) {
      String mark = trouble.path("severity").asText().equals("critical") ? "!! " : " ! ";
      lines.add(mark + trouble.path("what").asText() + ": " + trouble.path("why").asText());
      lines.add(INDENT + trouble.path("next").asText());
    }
    return lines;
  }

  private static boolean hasAlarm(JsonNode sink, JsonNode movement) {
    for (JsonNode trouble : movement.path("troubles")) {
      if (trouble.path("kind").asText().equals("output-waits")
          && trouble.path("operator").equals(sink.path("operator"))) {
        return true;
      }
    }
    return false;
  }

  /**
   * Renders one sink. The sink's last error is left out if the sink has an alarm, because the alarm
   * shows that error.
   */
  private static String sink(JsonNode sink, boolean hasAlarm) {
    String store = sink.path("store").asText();
    List<String> parts = new ArrayList<>();
    if (sink.has("deliveredRecords")) {
      parts.add(
          Words.count(sink.path("deliveredRecords").asLong(), "record")
              + " delivered, now "
              + rate(sink.path("deliveredPerSecond")));
    }
    long bytes = sink.path("waitingBytes").asLong();
    long millis = sink.path("waitingMillis").asLong();
    if (bytes > 0) {
      parts.add(Words.bytes(bytes) + " waiting, the oldest output for " + Words.millis(millis));
    } else {
      parts.add(millis > 0 ? "waiting for " + Words.millis(millis) : "nothing waits");
    }
    String error = sink.path("lastError").asText();
    if (!error.isEmpty() && !hasAlarm) {
      parts.add("last error: " + error);
    }
    return "sink "
        + sink.path("operator").asText()
        + (store.isEmpty() ? "" : " to " + store)
        + ": "
        + String.join("; ", parts);
  }

  private static void counts(List<String> lines, String what, JsonNode counts) {
    for (JsonNode count : counts) {
      lines.add(
          String.format(
              Locale.ROOT,
              "%s: %,d at %s, now %s",
              what,
              count.path("total").asLong(),
              count.path("operator").asText(),
              rate(count.path("perSecond"))));
    }
  }

  private static String rate(JsonNode perSecond) {
    double rate = perSecond.asDouble();
    return String.format(Locale.ROOT, rate < 10 ? "%.1f/s" : "%,.0f/s", rate);
  }
}
