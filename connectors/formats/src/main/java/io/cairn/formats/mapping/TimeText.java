package io.cairn.formats.mapping;

import java.text.ParsePosition;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.OffsetDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeFormatterBuilder;
import java.time.format.ResolverStyle;
import java.time.format.SignStyle;
import java.time.temporal.ChronoField;
import java.time.temporal.TemporalAccessor;
import java.time.temporal.TemporalQueries;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Parses and formats dates and times, either with the patterns that the job has set or as ISO 8601.
 * When parsing ISO 8601, this class also accepts two variants that databases write: a space instead
 * of the T, and a short offset such as {@code +01}.
 *
 * @param day the pattern of dates, or null for ISO 8601
 * @param dayTime the pattern of timestamps, or null for ISO 8601; an offset may follow a timestamp
 * @param clock the pattern of times without a date, or null for ISO 8601
 * @param named whether the pattern of timestamps includes a zone or an offset
 * @param zone the zone that is assumed for timestamps without a zone, or null if the job has not
 *     set one
 */
public record TimeText(
    @Nullable DateTimeFormatter day,
    @Nullable DateTimeFormatter dayTime,
    @Nullable DateTimeFormatter clock,
    boolean named,
    @Nullable ZoneId zone) {

  static final TimeText ISO = new TimeText(null, null, null, false, null);

  private static final Pattern END_OF_DAY = Pattern.compile("(.*)T24:00(?::00(?:\\.0*)?)?");

  private static final DateTimeFormatter CLOCK =
      new DateTimeFormatterBuilder()
          .appendValue(ChronoField.HOUR_OF_DAY, 1, 2, SignStyle.NOT_NEGATIVE)
          .appendPattern(":mm")
          .optionalStart()
          .appendPattern(":ss")
          .appendFraction(ChronoField.NANO_OF_SECOND, 0, 9, true)
          .toFormatter(Locale.ROOT);

  /**
   * The length of an ISO date with a four-digit year, which is also the index of the T in a
   * timestamp.
   */
  private static final int DAY_LENGTH = 10;

  /**
   * Returns a copy with a pattern for dates. The pattern also applies to timestamps, which then
   * consist of a date in this pattern and an optional time of day.
   */
  TimeText withDays(String pattern) {
    DateTimeFormatterBuilder both =
        new DateTimeFormatterBuilder()
            .append(strict(pattern))
            .optionalStart()
            .appendLiteral(' ')
            .append(CLOCK)
            .optionalEnd();
    return new TimeText(
        strict(pattern),
        both.toFormatter(Locale.ENGLISH).withResolverStyle(ResolverStyle.STRICT),
        clock,
        false,
        zone);
  }

  TimeText withTimes(String pattern) {
    DateTimeFormatter times = strict(pattern);
    String written = times.format(Instant.EPOCH.atZone(ZoneOffset.ofHours(1)));
    boolean zoned = times.parse(written).query(TemporalQueries.zone()) != null;
    return new TimeText(day, times, clock, zoned, zone);
  }

  TimeText in(ZoneId other) {
    return new TimeText(day, dayTime, clock, named, other);
  }

  TimeText withClock(String pattern) {
    return new TimeText(day, dayTime, strict(pattern), named, zone);
  }

  /**
   * Returns a strict formatter, which refuses 31 February instead of reading it as 28 February.
   * Strict parsing needs the year as {@code u}, so each {@code y} in the pattern is replaced.
   */
  private static DateTimeFormatter strict(String pattern) {
    StringBuilder years = new StringBuilder();
    boolean quoted = false;
    for (int i = 0; i < pattern.length(); i++) {
      char c = pattern.charAt(i);
      quoted ^= c == '\'';
      years.append(c == 'y' && !quoted ? 'u' : c);
    }
    return DateTimeFormatter.ofPattern(years.toString(), Locale.ENGLISH)
        .withResolverStyle(ResolverStyle.STRICT);
  }

  ZoneId zoneOrUtc() {
    return zone == null ? ZoneOffset.UTC : zone;
  }

  LocalDate day(String text) {
    if (day != null) {
      return LocalDate.parse(text, day);
    }
    LocalDate plain = IsoText.day(text);
    if (plain != null || text.length() <= DAY_LENGTH) {
      return plain == null ? LocalDate.parse(text) : plain;
    }
    LocalDateTime time = dayTime(text);
    if (!time.toLocalTime().equals(LocalTime.MIDNIGHT)) {
      throw new DateTimeException("it has a time of day");
    }
    return time.toLocalDate();
  }

  LocalTime time(String text) {
    if (clock != null) {
      return LocalTime.parse(text, clock);
    }
    LocalTime plain = IsoText.time(text, 0, text.length());
    return plain == null ? LocalTime.parse(text, CLOCK) : plain;
  }

  public LocalDateTime dayTime(String text) {
    Moment moment = moment(text);
    if (moment.offset != null && !moment.offset.equals(ZoneOffset.UTC)) {
      throw new DateTimeException("it has an offset");
    }
    return moment.local;
  }

  OffsetDateTime offset(String text) {
    Moment moment = moment(text);
    if (moment.offset != null) {
      return moment.local.atOffset(moment.offset);
    }
    if (zone == null) {
      throw new UnfitValueException(
          "is '" + text + "', a time without a time zone; set one with Spelling.zone()", null);
    }
    return OffsetDateTime.ofInstant(at(moment.local, zone), zone);
  }

  /**
   * Converts a local time in a zone to an instant.
   *
   * @throws UnfitValueException if the time is ambiguous or does not exist because the clocks were
   *     changed
   */
  static Instant at(LocalDateTime time, ZoneId zone) {
    List<ZoneOffset> offsets = zone.getRules().getValidOffsets(time);
    if (offsets.size() == 1) {
      return time.toInstant(offsets.get(0));
    }
    throw new UnfitValueException(
        "is "
            + time
            + (offsets.isEmpty() ? ", which does not exist in " : ", which occurs twice in ")
            + zone,
        null);
  }

  private record Moment(LocalDateTime local, @Nullable ZoneOffset offset) {}

  private Moment moment(String text) {
    if (dayTime != null) {
      return moment(text, dayTime);
    }
    int end = text.indexOf(':');
    while (end >= 0 && end < text.length() && "0123456789:.".indexOf(text.charAt(end)) >= 0) {
      end++;
    }
    if (end < 0) {
      return new Moment(LocalDate.parse(text).atStartOfDay(), null);
    }
    boolean endOfDay = text.startsWith("24:", DAY_LENGTH + 1);
    LocalDateTime local = endOfDay ? null : IsoText.dayTime(text, end);
    if (local == null) {
      local = parsed(text.substring(0, end).replace(' ', 'T'));
    }
    String rest = text.substring(end).strip();
    return new Moment(local, rest.isEmpty() ? null : offsetOf(rest));
  }

  /** Parses an ISO timestamp. ISO 8601 allows 24:00, which means 00:00 of the next day. */
  private static LocalDateTime parsed(String text) {
    Matcher end = END_OF_DAY.matcher(text);
    return end.matches()
        ? LocalDate.parse(end.group(1)).plusDays(1).atStartOfDay()
        : LocalDateTime.parse(text);
  }

  private static Moment moment(String text, DateTimeFormatter pattern) {
    ParsePosition end = new ParsePosition(0);
    TemporalAccessor parsed = pattern.parse(text, end);
    LocalTime time = parsed.query(TemporalQueries.localTime());
    LocalDateTime local = LocalDate.from(parsed).atTime(time == null ? LocalTime.MIDNIGHT : time);
    String rest = text.substring(end.getIndex()).strip();
    if (!rest.isEmpty()) {
      return new Moment(local, offsetOf(rest));
    }
    ZoneId named = parsed.query(TemporalQueries.zone());
    return new Moment(local, named == null ? null : named.getRules().getOffset(at(local, named)));
  }

  private static ZoneOffset offsetOf(String text) {
    return switch (text) {
      case "Z", "z", "UTC", "GMT" -> ZoneOffset.UTC;
      default -> ZoneOffset.of(text);
    };
  }

  /** Formats a date or a time so that this instance can parse it again. */
  String written(Object time) {
    if (time instanceof ZonedDateTime zoned && zoned.getZone() instanceof ZoneOffset) {
      return written(zoned.toOffsetDateTime());
    }
    if (time instanceof OffsetDateTime offset && dayTime != null) {
      return dayTime.format(offset) + (named ? "" : offset.getOffset());
    }
    if (time instanceof LocalDate date && day != null) {
      return day.format(date);
    }
    if (time instanceof LocalTime only && clock != null) {
      return clock.format(only);
    }
    if (time instanceof LocalDateTime local && dayTime != null) {
      return dayTime.format(local);
    }
    if (time instanceof Instant instant && dayTime != null) {
      ZonedDateTime local = instant.atZone(zoneOrUtc());
      boolean clear =
          zone != null && zone.getRules().getValidOffsets(local.toLocalDateTime()).size() == 1;
      return dayTime.format(local) + (named || clear ? "" : local.getOffset());
    }
    return time instanceof Instant instant ? IsoText.written(instant) : time.toString();
  }
}
