package io.cairn.formats.mapping;

import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.ZoneOffset;
import org.jspecify.annotations.Nullable;

/**
 * Parses and formats the common forms of ISO 8601 dates and times. This class exists for speed.
 * When Java's general {@code DateTimeFormatter} was used, most of the CPU time for each row of a
 * file went into dates and times.
 */
final class IsoText {
  private static final int DAY_LENGTH = 10;
  private static final int NANO_DIGITS = 9;
  private static final int MILLION = 1_000_000;

  /** The last year with four digits. Later years are written with a sign and more digits. */
  private static final int LAST_YEAR = 9_999;

  private IsoText() {}

  /** Parses a date such as {@code 2001-01-31}. Returns null if the text has another form. */
  static @Nullable LocalDate day(String text) {
    return text.length() == DAY_LENGTH ? dayIn(text) : null;
  }

  private static @Nullable LocalDate dayIn(String text) {
    int year = digits(text, 0, 4);
    int month = digits(text, 5, 7);
    int day = digits(text, 8, DAY_LENGTH);
    boolean isDay = (year | month | day) >= 0 && text.charAt(4) == '-' && text.charAt(7) == '-';
    return isDay ? LocalDate.of(year, month, day) : null;
  }

  /**
   * Parses a date and time such as {@code 2001-01-31T23:59} or {@code 2001-01-31 23:59:58.123}.
   * Returns null if the text has another form.
   *
   * @param end the index after the last character to parse
   */
  static @Nullable LocalDateTime dayTime(String text, int end) {
    if (end <= DAY_LENGTH || "T ".indexOf(text.charAt(DAY_LENGTH)) < 0) {
      return null;
    }
    LocalTime time = time(text, DAY_LENGTH + 1, end);
    LocalDate day = time == null ? null : dayIn(text);
    return day == null ? null : LocalDateTime.of(day, time);
  }

  /**
   * Parses a time such as {@code 23:59}, {@code 23:59:58} or {@code 23:59:58.123}. Returns null if
   * the text has another form.
   */
  static @Nullable LocalTime time(String text, int from, int end) {
    int length = end - from;
    boolean seconds = length >= 8;
    if (length < 5 || (!seconds && length > 5) || length == 9 || length > 9 + NANO_DIGITS) {
      return null;
    }
    int hour = digits(text, from, from + 2);
    int minute = digits(text, from + 3, from + 5);
    int second = seconds ? digits(text, from + 6, from + 8) : 0;
    int fraction = length > 9 ? digits(text, from + 9, end) : 0;
    boolean isTime =
        (hour | minute | second | fraction) >= 0
            && text.charAt(from + 2) == ':'
            && (!seconds || text.charAt(from + 5) == ':')
            && (length <= 9 || text.charAt(from + 8) == '.');
    if (!isTime) {
      return null;
    }
    for (int i = length - 9; length > 9 && i < NANO_DIGITS; i++) {
      fraction *= 10;
    }
    return LocalTime.of(hour, minute, second, fraction);
  }

  /** Parses a range of characters as a number. Returns -1 if one of them is not a digit. */
  private static int digits(String text, int from, int to) {
    int number = 0;
    for (int i = from; i < to; i++) {
      int digit = text.charAt(i) - '0';
      if (digit < 0 || digit > 9) {
        return -1;
      }
      number = 10 * number + digit;
    }
    return number;
  }

  /** Returns the same text as {@link Instant#toString()}, but faster. */
  static String written(Instant time) {
    LocalDateTime utc = LocalDateTime.ofEpochSecond(time.getEpochSecond(), 0, ZoneOffset.UTC);
    if (utc.getYear() < 0 || utc.getYear() > LAST_YEAR) {
      return time.toString();
    }
    return written(utc.withNano(time.getNano()), new StringBuilder(32)).append('Z').toString();
  }

  private static StringBuilder written(LocalDateTime time, StringBuilder text) {
    text.append(time.toLocalDate()).append('T');
    two(time.getHour(), text).append(':');
    two(time.getMinute(), text).append(':');
    two(time.getSecond(), text);
    int nanos = time.getNano();
    if (nanos != 0) {
      int group = nanos % MILLION == 0 ? MILLION : nanos % 1_000 == 0 ? 1_000 : 1;
      int thousand = 1_000 * (MILLION / group);
      String digits = Integer.toString(nanos / group + thousand);
      text.append('.').append(digits, 1, digits.length());
    }
    return text;
  }

  private static StringBuilder two(int number, StringBuilder text) {
    return text.append((char) ('0' + number / 10)).append((char) ('0' + number % 10));
  }
}
