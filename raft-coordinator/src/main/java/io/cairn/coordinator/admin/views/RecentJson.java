package io.cairn.coordinator.admin.views;

import io.cairn.coordinator.progress.RecentPaces;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The recent progress of a job, as the points of a chart with the oldest point first. The points
 * are stored as three parallel lists of numbers. That is more compact than a list of objects, and
 * one answer may cover hundreds of jobs.
 *
 * @param everyMillis the time between two points
 * @param newestAgoMillis the age of the last point
 * @param recordsPerSecond the rate at which the job's sources emitted records; an element is null
 *     if the rate is unknown
 * @param left the lag of the job's sources, in a unit that they choose; an element is null if they
 *     do not report it
 */
public record RecentJson(
    long everyMillis,
    long newestAgoMillis,
    List<@Nullable Long> recordsPerSecond,
    List<@Nullable Long> left,
    List<Integer> busyPercent) {

  /**
   * Creates the chart by merging groups of adjacent points. {@code together} is the size of a
   * group. The oldest points are dropped if they do not fill a group.
   */
  static RecentJson of(List<RecentPaces.Point> points, int together, long newestAgoMillis) {
    List<@Nullable Long> rates = new ArrayList<>();
    List<@Nullable Long> left = new ArrayList<>();
    List<Integer> busy = new ArrayList<>();
    for (int from = points.size() % together; from < points.size(); from += together) {
      List<RecentPaces.Point> some = points.subList(from, from + together);
      double rate =
          some.stream().mapToDouble(RecentPaces.Point::recordsPerSecond).average().orElse(-1);
      rates.add(known(Math.round(rate)));
      left.add(known(some.get(together - 1).left()));
      busy.add(some.stream().mapToInt(RecentPaces.Point::busyPercent).max().orElse(0));
    }
    return new RecentJson(together * RecentPaces.EVERY_MILLIS, newestAgoMillis, rates, left, busy);
  }

  private static @Nullable Long known(long value) {
    return value < 0 ? null : (Long) value;
  }
}
