package io.cairn.api;

/** Arithmetic and text for times in milliseconds. */
final class Millis {
  private static final String[] UNITS = {"d", "h", "min", "s", "ms"};
  private static final long[] LENGTHS = {86_400_000, 3_600_000, 60_000, 1_000, 1};

  private Millis() {}

  /** Returns a duration in the largest unit that is exact, such as {@code 90 min}. */
  static String text(long millis) {
    int unit = 0;
    while (millis % LENGTHS[unit] != 0) {
      unit++;
    }
    return millis == 0 ? "0 s" : millis / LENGTHS[unit] + " " + UNITS[unit];
  }

  /** Reads what {@link #text} has written. */
  static long parse(String text) {
    for (int unit = 0; unit < UNITS.length; unit++) {
      if (text.endsWith(" " + UNITS[unit])) {
        return Long.parseLong(text.substring(0, text.indexOf(' '))) * LENGTHS[unit];
      }
    }
    throw new IllegalArgumentException("the stored duration '" + text + "' has no known unit");
  }

  /** Adds a duration without overflow. An unknown time, {@link Long#MIN_VALUE}, stays unknown. */
  static long plus(long time, long duration) {
    long sum = time + duration;
    if (time == Long.MIN_VALUE || (duration < 0 && sum > time)) {
      return Long.MIN_VALUE;
    }
    return duration > 0 && sum < time ? Long.MAX_VALUE : sum;
  }
}
