package io.cairn.api;

import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;

/**
 * The span of time that the result of a window covers.
 *
 * @param start the start of the window, inclusive
 * @param end the end of the window, exclusive
 */
public record Window(Instant start, Instant end) {

  /** Returns the last millisecond of the window, which is the timestamp of the window's result. */
  public Instant last() {
    return end.minusMillis(1);
  }

  /**
   * Returns the date on which the window starts in a time zone. For {@link Windows#calendarDays}
   * that is the day itself, and for calendar weeks and months it is their first day.
   */
  public LocalDate startDate(ZoneId zone) {
    return LocalDate.ofInstant(start, zone);
  }

  static Window ofMillis(long start, long end) {
    return new Window(Instant.ofEpochMilli(start), Instant.ofEpochMilli(end));
  }
}
