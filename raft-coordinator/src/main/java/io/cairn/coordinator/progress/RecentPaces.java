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
 * Keeps the progress of each job over the last ten minutes, as a series of chart points. A
 * dashboard page can therefore draw a chart as soon as it is opened. Every coordinator keeps this
 * history in memory, because any of them may become the leader.
 *
 * <p>This class is thread-safe. With 1,000 jobs, 60 points per job and about 40 bytes per point, it
 * needs 2.4 MB.
 */
public final class RecentPaces {
  /** The number of points that are kept for each job. */
  public static final int POINTS = 60;

  /** The interval between two points. */
  public static final long EVERY_MILLIS = 10_000;

  /**
   * The progress of a job at one moment.
   *
   * @param recordsPerSecond the output rate of the sources, or -1 if it is unknown
   * @param left the unread input in a unit that the sources choose, or -1 if it is unknown
   * @param busyPercent the share of time that the busiest task spends processing
   */
  public record Point(double recordsPerSecond, long left, int busyPercent) {}

  private final LongSupplier nanoClock;
  private final Map<JobId, Deque<Point>> jobs = new HashMap<>();
  private long newestAt;

  /** Creates an empty history. The clock must be monotonic. */
  public RecentPaces(LongSupplier nanoClock) {
    this.nanoClock = nanoClock;
    this.newestAt = nanoClock.getAsLong();
  }

  /** Adds a point to each of the given jobs, and removes the history of all other jobs. */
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

  /** Returns the time since the newest points were added. */
  public synchronized long millisAgo() {
    return TimeUnit.NANOSECONDS.toMillis(nanoClock.getAsLong() - newestAt);
  }

  /** Returns the points of a job, oldest first. */
  public synchronized List<Point> of(JobId job) {
    Deque<Point> points = jobs.get(job);
    return points == null ? List.of() : List.copyOf(points);
  }
}
