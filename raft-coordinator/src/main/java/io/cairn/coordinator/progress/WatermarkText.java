package io.cairn.coordinator.progress;

import io.cairn.coordinator.progress.TaskCounters.Time;
import io.cairn.coordinator.state.graph.OperatorNode;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.HashSet;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.IntStream;

/**
 * Describes a job's watermark in one line, and names the split that holds it back. This class has
 * no side effects.
 *
 * <p>Each task reports which of its upstream tasks has the lowest watermark. This class starts at
 * the task with the lowest watermark in the whole job, and follows those reports upstream. It
 * thereby reaches the source and the split that the job is waiting for.
 */
public final class WatermarkText {
  private static final DateTimeFormatter FORMAT =
      DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm:ss 'UTC'").withZone(ZoneOffset.UTC);

  /**
   * If a watermark is ahead of the clock by less than this, the difference is treated as clock
   * skew.
   */
  private static final long SAME_MILLIS = 1_000;

  private WatermarkText() {}

  /**
   * Returns a line such as {@code 2026-12-01 12:02:29 UTC, 41 s behind; held by orders/2:
   * partition-7}. The line is empty if the job does not use event time.
   */
  public static String of(JobProgress job, long nowMillis) {
    int task = least(job);
    Time time = Watermarks.timeOf(job, task);
    if (time == null) {
      return "";
    }
    if (time.millis() == Time.ENDED) {
      return "it has ended, because all input is read";
    }
    task = Watermarks.origin(job, task);
    String by = job.graph().taskName(task);
    if (time.millis() == Time.IDLE_WITHOUT_RECORDS) {
      return "it begins with the first record";
    }
    if (time.millis() == Time.UNKNOWN) {
      return "it has not begun; held by " + by + ", which has read no record yet";
    }
    long behind = nowMillis - time.millis();
    return moment(time.millis())
        + ", "
        + Spans.format(Math.abs(behind))
        + (behind < -SAME_MILLIS ? " ahead of the clock" : " behind")
        + (time.idle() ? "; all input is idle" : "; held by " + Watermarks.name(job, task));
  }

  static String moment(long millis) {
    return FORMAT.format(Instant.ofEpochMilli(millis));
  }

  /**
   * Returns the job's watermark in milliseconds since the epoch. The result is empty if the job
   * does not use event time, has no watermark yet, or has reached the end of its input.
   */
  public static OptionalLong millis(JobProgress job) {
    Time time = Watermarks.timeOf(job, least(job));
    return time == null || !time.isTime() ? OptionalLong.empty() : OptionalLong.of(time.millis());
  }

  /**
   * Returns the task that determines the job's watermark. This is the task with the lowest
   * watermark among those with active input. If all input is idle, it is the task with the highest
   * watermark.
   */
  private static int least(JobProgress job) {
    // A hosted source does not report that it is idle. Only the tasks that it sends to know that.
    Set<Integer> hosted = new HashSet<>();
    for (OperatorNode operator : job.graph().operators()) {
      if (ControlOperator.isHostedSource(job.graph(), operator)) {
        int first = job.graph().firstTask(operator.id());
        IntStream.range(first, first + operator.parallelism()).forEach(hosted::add);
      }
    }
    int least = least(job, hosted);
    return least < 0 && !hosted.isEmpty() ? least(job, Set.of()) : least;
  }

  private static int least(JobProgress job, Set<Integer> ignored) {
    int slowest = -1;
    int foremostIdle = -1;
    long least = Long.MAX_VALUE;
    long greatestIdle = Long.MIN_VALUE;
    for (Map.Entry<Integer, TaskPace> each : job.tasks().entrySet()) {
      Time time = each.getValue().now().time();
      if (time == null || ignored.contains(each.getKey())) {
        continue;
      }
      if (time.millis() != Time.ENDED
          && (time.idle() || time.millis() == Time.IDLE_WITHOUT_RECORDS)) {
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
