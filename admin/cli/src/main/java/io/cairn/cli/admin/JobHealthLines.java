package io.cairn.cli.admin;

import io.cairn.admin.answer.JobHealth;
import io.cairn.admin.answer.JobTrouble;
import io.cairn.admin.answer.ProgressInfo;
import io.cairn.cli.terminal.Words;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;

/**
 * Renders the part of {@code cairn job show} that describes a job's sinks, dropped records and
 * alarms. This class has no side effects.
 */
final class JobHealthLines {
  private static final String INDENT = "   ";

  private JobHealthLines() {}

  /**
   * Renders a job's health. The result is empty if the coordinator's version is too old to report
   * the health.
   */
  static List<String> of(ProgressInfo progress) {
    List<String> lines = new ArrayList<>();
    JobHealth health = progress.health();
    for (JobHealth.Sink sink : health.sinks()) {
      lines.add(sink(sink, hasAlarm(sink, progress)));
    }
    counts(lines, "late records dropped", health.lateRecords());
    counts(lines, "timestamps far ahead of the clock", health.futureRecords());
    counts(lines, "bad records left out", health.badRecords());
    for (JobTrouble trouble : progress.troubles()) {
      String mark = trouble.severity().equals("critical") ? "!! " : " ! ";
      lines.add(mark + trouble.what() + ": " + trouble.why());
      lines.add(INDENT + trouble.next());
    }
    return lines;
  }

  private static boolean hasAlarm(JobHealth.Sink sink, ProgressInfo progress) {
    for (JobTrouble trouble : progress.troubles()) {
      if (trouble.kind().equals("output-waits") && trouble.operator().equals(sink.operator())) {
        return true;
      }
    }
    return false;
  }

  /**
   * Renders one sink. The sink's last error is left out if the sink has an alarm, because the alarm
   * shows that error.
   */
  private static String sink(JobHealth.Sink sink, boolean hasAlarm) {
    String store = sink.store();
    List<String> parts = new ArrayList<>();
    if (sink.deliveredRecords() != null) {
      parts.add(
          Words.count(sink.deliveredRecords(), "record")
              + " delivered, now "
              + rate(Objects.requireNonNullElse(sink.deliveredPerSecond(), 0.0)));
    }
    long bytes = Objects.requireNonNullElse(sink.waitingBytes(), 0L);
    long millis = sink.waitingMillis();
    if (bytes > 0) {
      parts.add(Words.bytes(bytes) + " waiting, the oldest output for " + Words.millis(millis));
    } else {
      parts.add(millis > 0 ? "waiting for " + Words.millis(millis) : "nothing waits");
    }
    String error = sink.lastError();
    if (!error.isEmpty() && !hasAlarm) {
      parts.add("last error: " + error);
    }
    return "sink "
        + sink.operator()
        + (store.isEmpty() ? "" : " to " + store)
        + ": "
        + String.join("; ", parts);
  }

  private static void counts(List<String> lines, String what, List<JobHealth.Count> counts) {
    for (JobHealth.Count count : counts) {
      lines.add(
          String.format(
              Locale.ROOT,
              "%s: %,d at %s, now %s",
              what,
              count.total(),
              count.operator(),
              rate(count.perSecond())));
    }
  }

  private static String rate(double rate) {
    return String.format(Locale.ROOT, rate < 10 ? "%.1f/s" : "%,.0f/s", rate);
  }
}
