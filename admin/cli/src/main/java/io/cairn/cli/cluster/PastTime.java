package io.cairn.cli.cluster;

import io.cairn.cli.CliException;
import io.cairn.process.ExitCode;
import io.cairn.process.text.VisibleText;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads a point in the past as people type it, and prints one with its date. */
final class PastTime {
  private static final DateTimeFormatter SHOWN =
      DateTimeFormatter.ofPattern("uuuu-MM-dd HH:mm:ss", Locale.ROOT);
  private static final Pattern AGO =
      Pattern.compile("(?:(\\d{1,6})D)?(?:(\\d{1,6})H)?(?:(\\d{1,6})M(?:IN)?)?(?:(\\d{1,9})S)?");
  private static final List<ChronoUnit> UNITS =
      List.of(ChronoUnit.DAYS, ChronoUnit.HOURS, ChronoUnit.MINUTES, ChronoUnit.SECONDS);

  private PastTime() {}

  static String shown(long epochMillis, ZoneId zone) {
    return SHOWN.format(Instant.ofEpochMilli(epochMillis).atZone(zone));
  }

  /** Returns whether a text is a time of day without a date. */
  static boolean isTimeOfDay(String typed) {
    return typed.strip().matches("\\d?\\d:\\d\\d(:\\d\\d)?");
  }

  /**
   * Parses the value of an option. A time of day means its last occurrence.
   *
   * @throws CliException if it is no time
   */
  static Instant parse(String option, String typed, ZonedDateTime now) {
    String text = typed.strip().toUpperCase(Locale.ROOT);
    Matcher ago = AGO.matcher(text.replace(" ", ""));
    if (!text.isEmpty() && ago.matches()) {
      Instant time = now.toInstant();
      for (int i = 0; i < UNITS.size(); i++) {
        time =
            time.minus(
                ago.group(i + 1) == null ? 0 : Long.parseLong(ago.group(i + 1)), UNITS.get(i));
      }
      return time;
    }
    try {
      return Instant.ofEpochMilli(absolute(text.replace(' ', 'T'), now).toInstant().toEpochMilli());
    } catch (DateTimeException | ArithmeticException e) {
      throw new CliException(
          ExitCode.USAGE,
          option
              + ": '"
              + VisibleText.of(typed)
              + "' is no time; write 8h, 02:30, yesterday or '2027-01-31 02:30'",
          e);
    }
  }

  private static ZonedDateTime absolute(String text, ZonedDateTime now) {
    if (text.equals("TODAY") || text.equals("YESTERDAY")) {
      return now.toLocalDate().minusDays(text.equals("TODAY") ? 0 : 1).atStartOfDay(now.getZone());
    }
    if (isTimeOfDay(text)) {
      ZonedDateTime today = now.with(LocalTime.parse(text.charAt(1) == ':' ? "0" + text : text));
      return today.isAfter(now) ? today.minusDays(1) : today;
    }
    if (!text.contains("T")) {
      return LocalDate.parse(text).atStartOfDay(now.getZone());
    }
    return text.matches(".*T.*[Z+-].*")
        ? ZonedDateTime.parse(text)
        : LocalDateTime.parse(text).atZone(now.getZone());
  }
}
