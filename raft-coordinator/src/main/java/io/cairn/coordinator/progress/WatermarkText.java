package io.cairn.coordinator.progress;

import io.cairn.coordinator.progress.TaskCounters.Time;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Map;
import java.util.OptionalLong;

/**
 * How far the time of a job's streams has come, and who holds it up, in a line for people. Pure.
 *
 * <p>Each task names the one that has promised it the least. So whoever follows them from the task
 * with the least time comes to a source, and the part of its input that everybody waits for.
 */
public final class WatermarkText {
  private static final DateTimeFormatter FORMAT =
      DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm:ss 'UTC'").withZone(ZoneOffset.UTC);

  /** Clocks that are kept in step differ by less. */
  private static final long SAME_MILLIS = 1_000;

  private WatermarkText() {}

  /**
   * Such as {@code 2026-12-01 12:02:29 UTC, 41 s behind; held by orders/2: partition-7}. Empty
   * where no stream has a time.
   */
  public static String of(JobProgress job, long nowMillis) {
    int task = least(job);
    Time time = Watermarks.timeOf(job, task);
    if (time == null) {
      return "";
    }
    if (time.millis() == Time.ENDED) {
      return "it has ended, with the input";
    }
    task = Watermarks.origin(job, task);
    String by = job.graph().taskName(task);
    if (time.millis() == Time.SILENT) {
      return "it begins with the first record";
    }
    if (time.millis() == Time.UNKNOWN) {
      return "it has not begun; held by " + by + ", which has read no record yet";
    }
    long behind = nowMillis - time.millis();
    return moment(time.millis())
        + ", "
        + Spans.inWords(Math.abs(behind))
        + (behind < -SAME_MILLIS ? " ahead of the clock" : " behind")
        + (time.idle() ? "; all input is idle" : "; held by " + Watermarks.name(job, task));
  }

  static String moment(long millis) {
    return FORMAT.format(Instant.ofEpochMilli(millis));
  }

  /** How far the time of its streams has come, since 1970; empty where a clock cannot show it. */
  public static OptionalLong millis(JobProgress job) {
    Time time = Watermarks.timeOf(job, least(job));
    return time == null || !time.isTime() ? OptionalLong.empty() : OptionalLong.of(time.millis());
  }

  /**
   * The task whose watermark is the job's: the least of those with active input. Idle input holds
   * nothing back, however old it is; where there is no other, the greatest watermark counts.
   */
  private static int least(JobProgress job) {
    int slowest = -1;
    int foremostIdle = -1;
    long least = Long.MAX_VALUE;
    long greatestIdle = Long.MIN_VALUE;
    for (Map.Entry<Integer, TaskPace> each : job.tasks().entrySet()) {
      Time time = each.getValue().now().time();
      if (time == null) {
        continue;
      }
      if (time.millis() != Time.ENDED && (time.idle() || time.millis() == Time.SILENT)) {
        if (foremostIdle < 0 || time.millis() > greatestIdle) {
          foremostIdle = each.getKey();
          greatestIdle = time.millis();
        }
      } else if (slowest < 0 || time.millis() < least) {
        slowest = each.getKey();
        least = time.millis();
      }
    }
    return least == Time.ENDED && foremostIdle >= 0 ? foremostIdle : slowest;
  }
}
