package io.cairn.coordinator.progress;

/** Formats durations for messages. */
public final class Spans {
  private static final long MINUTE = 60_000;
  private static final long HOUR = 60 * MINUTE;
  private static final long DAY = 24 * HOUR;

  private Spans() {}

  /** Rounds a duration to one unit, as in {@code 25 s}, {@code 3 min} or {@code 2 days}. */
  public static String format(long millis) {
    if (millis < 2 * MINUTE) {
      return Math.max(1, Math.round(millis / 1_000.0)) + " s";
    }
    if (millis < 2 * HOUR) {
      return Math.round((double) millis / MINUTE) + " min";
    }
    return millis < 2 * DAY
        ? Math.round((double) millis / HOUR) + " h"
        : Math.round((double) millis / DAY) + " days";
  }
}
