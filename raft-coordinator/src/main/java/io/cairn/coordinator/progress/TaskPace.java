package io.cairn.coordinator.progress;

import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/**
 * The latest counters of a task, together with its recent rates.
 *
 * @param now the counters from the latest heartbeat
 * @param recent the rates between two heartbeats about ten seconds apart
 * @param before the health metrics from the earlier of those two heartbeats
 */
public record TaskPace(TaskCounters now, Recent recent, TaskHealth before) {

  /**
   * The rates of a task over the interval between two heartbeats.
   *
   * @param overMillis the length of the interval. It is 0 if the task has reported only once, and
   *     the other values are then meaningless.
   * @param readPerSecond the records read per second
   * @param emittedPerSecond the records emitted per second
   * @param busyPercent the share of time spent processing
   * @param blockedPercent the share of time spent blocked by backpressure
   * @param leftPerSecond for a source, the change of its lag per second, or null if that is
   *     unknown. The value is negative while the source catches up.
   */
  public record Recent(
      long overMillis,
      double readPerSecond,
      double emittedPerSecond,
      int busyPercent,
      int blockedPercent,
      @Nullable Double leftPerSecond) {}

  /**
   * Computes the rates between two reports of a task. The task must not have restarted between
   * them.
   */
  static TaskPace between(TaskCounters before, TaskCounters now) {
    double millis = Math.max(1, now.allMillis() - before.allMillis());
    double seconds = millis / 1_000;
    TaskCounters.Input left = now.input();
    TaskCounters.Input then = before.input();
    return new TaskPace(
        now,
        new Recent(
            now.allMillis() - before.allMillis(),
            (now.read() - before.read()) / seconds,
            (now.emitted() - before.emitted()) / seconds,
            percent(now.busyMillis() - before.busyMillis(), millis),
            percent(now.blockedMillis() - before.blockedMillis(), millis),
            left == null || then == null || before.equals(now)
                ? null
                : (left.left() - then.left()) / seconds),
        before.health());
  }

  /** Returns the recent growth per second of one of the health counters. */
  double perSecond(ToLongFunction<TaskHealth> count) {
    long more = count.applyAsLong(now.health()) - count.applyAsLong(before);
    return recent.overMillis() == 0 ? 0 : Math.max(0, more) * 1_000.0 / recent.overMillis();
  }

  private static int percent(long part, double all) {
    return (int) Math.min(100, Math.max(0, Math.round(100 * part / all)));
  }

  /** Returns the share of time spent waiting for input. */
  public int idlePercent() {
    return Math.max(0, 100 - recent.busyPercent() - recent.blockedPercent());
  }

  /** Rounds a rate to one decimal place for display. */
  public static double rounded(double perSecond) {
    return Math.round(perSecond * 10) / 10.0;
  }
}
