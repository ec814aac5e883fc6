package io.cairn.formats.mapping;

import java.math.BigDecimal;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;

/**
 * Converts raw values from files to dates, times and durations. Conversions between a local time
 * and an instant use UTC, unless the job has set another zone with {@code Spelling.zone}.
 */
final class Times {

  /**
   * The start of the year 2200 in epoch seconds. A larger number is ambiguous, because it could
   * also be epoch milliseconds in the 1970s.
   */
  private static final long PLAIN_SECONDS = 7_258_118_400L;

  /**
   * The start of the year 10000 in epoch seconds. A larger number is assumed to count a smaller
   * unit, such as milliseconds.
   */
  private static final long MAX_SECONDS = 253_402_300_800L;

  private static final long NANOS = 1_000_000_000L;

  private Times() {}

  static LocalDate day(Object found, SpellingRules spelling) {
    if (found instanceof LocalDate day) {
      return day;
    }
    if (found instanceof String text) {
      return spelling.times().day(text);
    }
    LocalDateTime time = found instanceof Number ? null : dayTime(found, spelling);
    if (time == null || !time.toLocalTime().equals(LocalTime.MIDNIGHT)) {
      throw new IllegalArgumentException("it is not a date");
    }
    return time.toLocalDate();
  }

  static LocalTime time(Object found, SpellingRules spelling) {
    if (found instanceof LocalTime time) {
      return time;
    }
    return spelling.times().time(Texts.text(found instanceof String ? found : "", spelling));
  }

  static LocalDateTime dayTime(Object found, SpellingRules spelling) {
    if (found instanceof LocalDateTime time) {
      return time;
    }
    if (found instanceof LocalDate day) {
      return day.atStartOfDay();
    }
    if (found instanceof String text) {
      return spelling.times().dayTime(text);
    }
    return LocalDateTime.ofInstant(instant(found, spelling), spelling.times().zoneOrUtc());
  }

  static Instant instant(Object found, SpellingRules spelling) {
    if (found instanceof Instant time) {
      return time;
    }
    if (found instanceof LocalDateTime time) {
      return TimeText.at(time, spelling.times().zoneOrUtc());
    }
    if (found instanceof String text) {
      return spelling.times().offset(text).toInstant();
    }
    return fromEpoch(Numbers.decimal(found, spelling));
  }

  static OffsetDateTime offset(Object found, SpellingRules spelling) {
    return found instanceof String text
        ? spelling.times().offset(text)
        : instant(found, spelling).atOffset(ZoneOffset.UTC);
  }

  static ZonedDateTime zoned(Object found, SpellingRules spelling) {
    if (found instanceof String text && text.endsWith("]")) {
      return ZonedDateTime.parse(text.replace(' ', 'T'));
    }
    return offset(found, spelling).toZonedDateTime();
  }

  /** Converts a value to a duration. A number is read as seconds. */
  static Duration duration(Object found, SpellingRules spelling) {
    if (found instanceof Duration duration) {
      return duration;
    }
    if (found instanceof String text) {
      return text.indexOf(':') > 0
          ? Duration.between(LocalTime.MIDNIGHT, TimeText.ISO.time(text))
          : Duration.parse(text);
    }
    BigDecimal[] seconds = Numbers.decimal(found, spelling).divideAndRemainder(BigDecimal.ONE);
    return Duration.ofSeconds(
        seconds[0].longValueExact(), seconds[1].movePointRight(9).longValueExact());
  }

  /**
   * Converts a time since 1970 to an instant, and infers the unit from the size of the number. The
   * units are tried in the order seconds, milliseconds, microseconds and nanoseconds. A unit is
   * skipped if it would give a year after 9999. A number that is plausible in two units is refused.
   */
  private static Instant fromEpoch(BigDecimal number) {
    BigDecimal seconds = number;
    for (String unit : new String[] {"seconds", "milliseconds", "microseconds", "nanoseconds"}) {
      if (seconds.abs().compareTo(BigDecimal.valueOf(PLAIN_SECONDS)) < 0) {
        BigDecimal nanos = seconds.movePointRight(9);
        BigDecimal[] secondsAndFraction = nanos.divideAndRemainder(BigDecimal.valueOf(NANOS));
        return Instant.ofEpochSecond(
            secondsAndFraction[0].longValueExact(), secondsAndFraction[1].longValue());
      }
      if (seconds.abs().compareTo(BigDecimal.valueOf(MAX_SECONDS)) < 0) {
        throw new UnfitValueException(
            "is "
                + number
                + ", which is "
                + Instant.ofEpochSecond(seconds.longValue())
                + " in "
                + unit
                + ", and "
                + Instant.ofEpochMilli(seconds.longValue())
                + " in the next smaller unit; write times as text",
            null);
      }
      seconds = seconds.movePointLeft(3);
    }
    throw new IllegalArgumentException("it is not a time");
  }
}
