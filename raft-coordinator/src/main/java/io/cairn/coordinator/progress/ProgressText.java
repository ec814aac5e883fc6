package io.cairn.coordinator.progress;

import io.cairn.admin.answer.JobHealth;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * Describes the progress of a job in one line, for the CLI and the dashboard. This class has no
 * side effects.
 */
public final class ProgressText {
  private ProgressText() {}

  /**
   * Returns a line such as {@code clean/0 is busy 99 % at 950 records/s and backpressures city/0,
   * which has read 41 % of its input; caught up in 5 min}. Here, {@code clean/0} and {@code city/0}
   * are the names of tasks. The line is empty if no task has reported yet.
   */
  public static String of(JobProgress job) {
    if (job.tasks().isEmpty()) {
      return "";
    }
    Optional<JobProgress.Standstill> stands = job.standstill();
    if (stands.isPresent()) {
      return "it stands still: " + stands.get().why();
    }
    String who =
        job.slowest()
            .map(slowest -> slowest(job, slowest))
            .orElse(job.hasBackpressure() ? "records wait, though no task is busy" : "it keeps up");
    String when = when(job);
    return when.isEmpty() ? who : who + "; " + when;
  }

  /**
   * Describes the first of the given problems that delays the job's output. If none does, the
   * result is that of {@link #of(JobProgress)}.
   */
  public static String of(JobProgress job, List<Trouble> troubles) {
    return troubles.stream()
        .filter(trouble -> trouble.kind().delaysOutput())
        .findFirst()
        .map(trouble -> trouble.what() + ", for " + Spans.format(trouble.forMillis()) + " now")
        .orElseGet(() -> of(job));
  }

  /**
   * Formats a count as {@code 1,204 so far, now 3.5 records/s} or as {@code 1 so far, the last 3
   * min ago}.
   */
  static String count(JobHealth.Count count) {
    String total = String.format(Locale.ROOT, "%,d so far, ", count.total());
    return count.perSecond() > 0
        ? total + "now " + rate(count.perSecond())
        : total + "the last " + Spans.format(count.agoMillis()) + " ago";
  }

  private static String slowest(JobProgress job, JobProgress.Slowest slowest) {
    TaskPace pace = job.tasks().get(slowest.task());
    if (pace == null) {
      return "";
    }
    boolean source = job.graph().isSource(slowest.task());
    double records = source ? pace.recent().emittedPerSecond() : pace.recent().readPerSecond();
    StringBuilder text =
        new StringBuilder()
            .append(job.graph().taskName(slowest.task()))
            .append(" is busy ")
            .append(pace.recent().busyPercent())
            .append(" % at ")
            .append(rate(records));
    Integer held = slowest.backpressured();
    if (held != null) {
      text.append(" and backpressures ").append(job.graph().taskName(held));
      TaskPace backpressured = job.tasks().get(held);
      TaskCounters.Input input = backpressured == null ? null : backpressured.now().input();
      if (input != null) {
        text.append(", which has read ").append(percent(input)).append(" % of its input");
      }
    }
    return text.toString();
  }

  private static long percent(TaskCounters.Input input) {
    double all = Math.max(1.0, (double) input.read() + input.left());
    return (long) Math.floor(100 * input.read() / all);
  }

  private static String rate(double perSecond) {
    return perSecond < 10
        ? String.format(Locale.ROOT, "%.1f records/s", perSecond)
        : String.format(Locale.ROOT, "%,d records/s", Math.round(perSecond));
  }

  private static String when(JobProgress job) {
    TaskCounters.Input input = job.input();
    if (input == null) {
      return "";
    }
    if (input.left() == 0) {
      return "all available input is read";
    }
    OptionalLong millis = job.caughtUpInMillis();
    if (millis.isPresent()) {
      return "caught up in " + Spans.format(millis.getAsLong());
    }
    return job.fallsBehind() ? "its input grows faster than it reads" : "";
  }
}
