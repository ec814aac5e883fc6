package io.cairn.coordinator.admin.views;

import io.cairn.admin.answer.RecentProgress;
import io.cairn.coordinator.progress.RecentPaces;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Turns a job's recent progress into the points of a chart. */
final class RecentJson {
  private RecentJson() {}

  /**
   * Creates the chart by merging groups of adjacent points. {@code together} is the size of a
   * group. The oldest points are dropped if they do not fill a group.
   */
  static RecentProgress of(List<RecentPaces.Point> points, int together, long newestAgoMillis) {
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
    return new RecentProgress(
        together * RecentPaces.EVERY_MILLIS, newestAgoMillis, rates, left, busy);
  }

  private static @Nullable Long known(long value) {
    return value < 0 ? null : (Long) value;
  }
}
