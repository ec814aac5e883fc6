package io.cairn.coordinator.progress;

import io.cairn.coordinator.checkpoint.value.JobId;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * How jobs got on in the last ten minutes, for whoever opens a page now. Each coordinator has it in
 * memory, as any may lead next. Any thread. 1,000 jobs with 60 points of some 40 bytes are 2.4 MB.
 */
public final class RecentPaces {
  /** Of each job. */
  public static final int POINTS = 60;

  /** Between two points. */
  public static final long EVERY_MILLIS = 10_000;

  /**
   * A job at one moment.
   *
   * @param recordsPerSecond that its sources emit; -1: not known
   * @param left of its input, in a unit of the sources' own; -1: not known
   * @param busyPercent of its busiest task
   */
  public record Point(double recordsPerSecond, long left, int busyPercent) {}

  private final LongSupplier nanoClock;
  private final Map<JobId, Deque<Point>> jobs = new HashMap<>();
  private long newestAt;

  /** {@code nanoClock}: a monotonic one. */
  public RecentPaces(LongSupplier nanoClock) {
    this.nanoClock = nanoClock;
    this.newestAt = nanoClock.getAsLong();
  }

  /** Adds a point to each of these jobs, and forgets all others. */
  public synchronized void add(Map<JobId, Point> now) {
    newestAt = nanoClock.getAsLong();
    jobs.keySet().retainAll(now.keySet());
    now.forEach(
        (job, point) -> {
          Deque<Point> points = jobs.computeIfAbsent(job, any -> new ArrayDeque<>());
          if (points.size() == POINTS) {
            points.removeFirst();
          }
          points.addLast(point);
        });
  }

  /** Since the newest point of each job. */
  public synchronized long millisAgo() {
    return TimeUnit.NANOSECONDS.toMillis(nanoClock.getAsLong() - newestAt);
  }

  /** Those of a job, the oldest first. */
  public synchronized List<Point> of(JobId job) {
    Deque<Point> points = jobs.get(job);
    return points == null ? List.of() : List.copyOf(points);
  }
}
