package io.cairn.cli.inspection;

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
      boolean uncommitted =
          health.commits().stream()
              .anyMatch(wait -> wait.operator().equals(sink.operator()) && wait.oldestMillis() > 0);
      lines.add(sink(sink, hasAlarm(sink, progress), uncommitted));
    }
    health.commits().stream()
        .filter(wait -> wait.records() > 0 || wait.oldestMillis() > 0)
        .forEach(wait -> lines.add(commits(wait)));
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
  private static String sink(JobHealth.Sink sink, boolean hasAlarm, boolean uncommitted) {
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
    } else if (millis > 0) {
      parts.add("waiting for " + Words.millis(millis));
    } else {
      parts.add(uncommitted ? "output waits for its checkpoint" : "nothing waits");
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

  private static String commits(JobHealth.CommitWait wait) {
    List<String> parts = new ArrayList<>();
    if (wait.medianMillis() != null && wait.p99Millis() != null) {
      parts.add(
          "median "
              + Words.millis(wait.medianMillis())
              + ", 99th percentile "
              + Words.millis(wait.p99Millis()));
    }
    if (wait.oldestMillis() > 0) {
      parts.add("oldest uncommitted " + Words.millis(wait.oldestMillis()));
    }
    return "wait for the commit at " + wait.operator() + ": " + String.join("; ", parts);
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
