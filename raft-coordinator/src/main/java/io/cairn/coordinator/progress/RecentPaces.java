package io.cairn.coordinator.progress;

import io.cairn.coordinator.state.value.JobId;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * Keeps the progress of each job as chart points: fine ones for the last ten minutes, and coarse
 * ones for the last day. A dashboard page can therefore draw a chart as soon as it is opened. Every
 * coordinator keeps this history in memory, because any of them may become the leader.
 *
 * <p>This class is thread-safe. With 348 points of about 40 bytes, a job needs 14 KB, and 1,000
 * jobs need 14 MB.
 */
public final class RecentPaces {
  /** The number of points that are kept for each job. */
  public static final int POINTS = 60;

  /** The interval between two points. */
  public static final long EVERY_MILLIS = 10_000;

  /** So many points are merged into one point of the day, which therefore covers five minutes. */
  public static final int MERGED = 30;

  /** The number of merged points in 24 hours. */
  public static final int DAY_POINTS = 288;

  /**
   * The progress of a job at one moment.
   *
   * @param recordsPerSecond the output rate of the sources, or -1 if it is unknown
   * @param left the unread input in a unit that the sources choose, or -1 if it is unknown
   * @param busyPercent the share of time that the busiest task spends processing
   */
  public record Point(double recordsPerSecond, long left, int busyPercent) {
    private static final Point UNKNOWN = new Point(-1, -1, 0);

    /** Merges adjacent points into their mean known rate, their last lag and their peak load. */
    public static Point merged(List<Point> points) {
      return new Point(
          points.stream()
              .mapToDouble(Point::recordsPerSecond)
              .filter(rate -> rate >= 0)
              .average()
              .orElse(-1),
          points.get(points.size() - 1).left(),
          points.stream().mapToInt(Point::busyPercent).max().orElse(0));
    }
  }

  /** Evenly spaced points, the oldest first. */
  public record Series(List<Point> points, long everyMillis, long newestAgoMillis) {}

  private record Kept(Deque<Point> minutes, Deque<Point> day) {}

  private final LongSupplier nanoClock;
  private final Map<JobId, Kept> jobs = new HashMap<>();
  private long newestAt;

  /** The number of points that have been added since the newest point of the day. */
  private int unmerged;

  /** Creates an empty history. The clock must be monotonic. */
  public RecentPaces(LongSupplier nanoClock) {
    this.nanoClock = nanoClock;
    this.newestAt = nanoClock.getAsLong();
  }

  /**
   * Adds a point to each of the given jobs, and removes the history of all other jobs. Points that
   * were missed, as during a time without a leader, are added as unknown. Otherwise the older
   * points would move in time.
   */
  public synchronized void add(Map<JobId, Point> now) {
    long missed = Math.round((double) millisAgo() / EVERY_MILLIS) - 1;
    newestAt = nanoClock.getAsLong();
    jobs.keySet().retainAll(now.keySet());
    for (long i = Math.min(missed, (DAY_POINTS + 1L) * MERGED); i > 0; i--) {
      step(Map.of());
    }
    for (JobId job : now.keySet()) {
      jobs.computeIfAbsent(job, any -> new Kept(new ArrayDeque<>(), new ArrayDeque<>()));
    }
    step(now);
  }

  private void step(Map<JobId, Point> now) {
    unmerged = (unmerged + 1) % MERGED;
    jobs.forEach(
        (job, kept) -> {
          append(kept.minutes(), now.getOrDefault(job, Point.UNKNOWN), POINTS);
          if (unmerged == 0) {
            int older = Math.max(0, kept.minutes().size() - MERGED);
            append(
                kept.day(), Point.merged(kept.minutes().stream().skip(older).toList()), DAY_POINTS);
          }
        });
  }

  private static void append(Deque<Point> points, Point point, int most) {
    if (points.size() == most) {
      points.removeFirst();
    }
    points.addLast(point);
  }

  /** Returns the time since the newest points were added. */
  public synchronized long millisAgo() {
    return TimeUnit.NANOSECONDS.toMillis(nanoClock.getAsLong() - newestAt);
  }

  /** Returns a job's points of the last ten minutes, oldest first. */
  public synchronized List<Point> of(JobId job) {
    Kept kept = jobs.get(job);
    return kept == null ? List.of() : List.copyOf(kept.minutes());
  }

  /** Returns a job's points of the last day. */
  public synchronized Series day(JobId job) {
    Kept kept = jobs.get(job);
    return new Series(
        kept == null ? List.of() : List.copyOf(kept.day()),
        MERGED * EVERY_MILLIS,
        unmerged * EVERY_MILLIS + millisAgo());
  }
}
