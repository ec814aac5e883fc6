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
    List<RecentPaces.Point> merged = new ArrayList<>();
    for (int from = points.size() % together; from < points.size(); from += together) {
      merged.add(RecentPaces.Point.merged(points.subList(from, from + together)));
    }
    return of(new RecentPaces.Series(merged, together * RecentPaces.EVERY_MILLIS, newestAgoMillis));
  }

  static RecentProgress of(RecentPaces.Series series) {
    List<@Nullable Long> rates = new ArrayList<>();
    List<@Nullable Long> left = new ArrayList<>();
    List<Integer> busy = new ArrayList<>();
    for (RecentPaces.Point point : series.points()) {
      rates.add(known(Math.round(point.recordsPerSecond())));
      left.add(known(point.left()));
      busy.add(point.busyPercent());
    }
    return new RecentProgress(series.everyMillis(), series.newestAgoMillis(), rates, left, busy);
  }

  private static @Nullable Long known(long value) {
    return value < 0 ? null : (Long) value;
  }
}
