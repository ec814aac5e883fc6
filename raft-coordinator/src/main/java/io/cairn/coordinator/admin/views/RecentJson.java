package io.cairn.coordinator.admin.views;

import io.cairn.coordinator.progress.RecentPaces;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * How a job got on lately, for a curve; the oldest point first. Three short lists rather than a
 * list of points: an answer may hold it for hundreds of jobs.
 *
 * @param everyMillis from point to point
 * @param newestAgoMillis how long ago the last one was
 * @param recordsPerSecond that its sources emitted; null while not known
 * @param left of its input, in a unit of the sources' own; null where they do not say it
 */
public record RecentJson(
    long everyMillis,
    long newestAgoMillis,
    List<@Nullable Long> recordsPerSecond,
    List<@Nullable Long> left,
    List<Integer> busyPercent) {

  /** {@code together}: so many points become one, their mean; the oldest may be left out. */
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
