package io.cairn.coordinator.progress;

import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/**
 * How fast a task has been lately.
 *
 * @param now what it said last
 * @param lately between two words of it, some ten seconds apart
 * @param before what it said at the beginning of that time
 */
public record TaskPace(TaskCounters now, Lately lately, TaskHealth before) {

  /**
   * Of a stretch of time.
   *
   * @param overMillis how long it is; 0: there was one word only, and the next ones say nothing
   * @param readPerSecond records
   * @param emittedPerSecond records
   * @param busyPercent processing
   * @param blockedPercent waiting until a receiver takes more
   * @param leftPerSecond by which the rest of the input grew, or shrank; null: not known
   */
  public record Lately(
      long overMillis,
      double readPerSecond,
      double emittedPerSecond,
      int busyPercent,
      int blockedPercent,
      @Nullable Double leftPerSecond) {}

  /** {@code before}: an earlier word of the same run. */
  static TaskPace between(TaskCounters before, TaskCounters now) {
    double millis = Math.max(1, now.allMillis() - before.allMillis());
    double seconds = millis / 1_000;
    TaskCounters.Input left = now.input();
    TaskCounters.Input then = before.input();
    return new TaskPace(
        now,
        new Lately(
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

  /** By how much one of its counts has grown per second, lately. */
  double perSecond(ToLongFunction<TaskHealth> count) {
    long more = count.applyAsLong(now.health()) - count.applyAsLong(before);
    return lately.overMillis() == 0 ? 0 : Math.max(0, more) * 1_000.0 / lately.overMillis();
  }

  private static int percent(long part, double all) {
    return (int) Math.min(100, Math.max(0, Math.round(100 * part / all)));
  }

  /** The rest: waiting for input. */
  public int idlePercent() {
    return Math.max(0, 100 - lately.busyPercent() - lately.blockedPercent());
  }

  /** For people: more than a decimal is noise. */
  public static double rounded(double perSecond) {
    return Math.round(perSecond * 10) / 10.0;
  }
}
