package io.cairn.formats;

import java.math.BigDecimal;
import java.time.ZoneId;
import java.time.temporal.Temporal;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * How values are written where a file has them as text: in each cell of a table, and in each text
 * that is to be a number or a time, whatever the format. What can be read in two ways is refused,
 * and the message names both. Immutable: each method returns one with one thing changed.
 *
 * <pre>{@code
 * Spelling german = Spelling.standard().decimalComma().days("dd.MM.yyyy").nulls("", "k. A.");
 * Csv.of(Sale.class).spelling(german)
 * }</pre>
 */
public final class Spelling {
  private static final Spelling STANDARD =
      new Spelling(List.of(), List.of(), NumberText.POINT, TimeText.ISO);

  /** Longer numbers are written with an exponent: a short one can have a billion zeros. */
  private static final int MOST_ZEROS = 1_000;

  private final List<String> nulls;

  /** What is written for true, and for false; empty: these words. */
  private final List<String> truths;

  private final NumberText numbers;
  private final TimeText times;

  private Spelling(List<String> nulls, List<String> truths, NumberText numbers, TimeText times) {
    this.nulls = List.copyOf(nulls);
    this.truths = truths;
    this.numbers = numbers;
    this.times = times;
  }

  /**
   * As most programs write: {@code 1234.5}, {@code 2001-01-31}, {@code 2001-01-31 23:59:00+01}, and
   * true, t, yes, y, on or 1. Nothing is null but what the format itself says to be.
   */
  public static Spelling standard() {
    return STANDARD;
  }

  /**
   * What stands for null, such as {@code "\\N"}, {@code "NULL"} or {@code "NA"}; the first is
   * written. An empty one means a cell in which nothing stands, not even quotes.
   */
  public Spelling nulls(String... marks) {
    return new Spelling(List.of(marks), truths, numbers, times);
  }

  /** Further words for true and false, such as {@code ja} and {@code nein}. */
  public Spelling booleans(String yes, String no) {
    return new Spelling(nulls, List.of(yes, no), numbers, times);
  }

  /** A comma stands before decimals, and points may group digits: {@code 1.234,5}. */
  public Spelling decimalComma() {
    return new Spelling(nulls, truths, NumberText.DECIMAL_COMMA, times);
  }

  /** Commas group digits: {@code 1,234.5}. */
  public Spelling thousandsComma() {
    return new Spelling(nulls, truths, NumberText.THOUSANDS_COMMA, times);
  }

  /**
   * How days are written, and the days of times, before a space and a clock.
   *
   * @param pattern as for {@link java.time.format.DateTimeFormatter}: {@code dd.MM.yyyy}
   */
  public Spelling days(String pattern) {
    return new Spelling(nulls, truths, numbers, times.withDays(pattern));
  }

  /**
   * How times with their day are written.
   *
   * @param pattern as for {@link java.time.format.DateTimeFormatter}: {@code MM/dd/yyyy hh:mm a}
   */
  public Spelling times(String pattern) {
    return new Spelling(nulls, truths, numbers, times.withTimes(pattern));
  }

  /**
   * How times without a day are written.
   *
   * @param pattern as for {@link java.time.format.DateTimeFormatter}: {@code h:mm a}
   */
  public Spelling clock(String pattern) {
    return new Spelling(nulls, truths, numbers, times.withClock(pattern));
  }

  /** Of which zone times are that name none. */
  public Spelling zone(ZoneId zone) {
    return new Spelling(nulls, truths, numbers, times.in(zone));
  }

  TimeText times() {
    return times;
  }

  /** A number as Java reads it. */
  String number(String text) {
    return numbers.plain(text);
  }

  /** Whether a text that is not empty stands for null. */
  boolean isNull(String text) {
    return !nulls.isEmpty() && !text.isEmpty() && nulls.contains(text);
  }

  /** Whether a cell in which nothing stands is null also where any text may stand. */
  boolean isNothingNull() {
    return nulls.contains("");
  }

  /** What is written for null. */
  String written() {
    return nulls.isEmpty() ? "" : nulls.get(0);
  }

  boolean truth(String text) {
    if (!truths.isEmpty() && truths.stream().anyMatch(text::equalsIgnoreCase)) {
      return truths.get(0).equalsIgnoreCase(text);
    }
    return switch (text.toLowerCase(Locale.ROOT)) {
      case "true", "t", "yes", "y", "on", "1" -> true;
      case "false", "f", "no", "n", "off", "0" -> false;
      default -> throw new IllegalArgumentException(text);
    };
  }

  /** A value without parts as text. */
  String text(@Nullable Object value) {
    if (value == null) {
      return written();
    }
    if (value instanceof BigDecimal number) {
      boolean plain = Math.abs((long) number.scale()) <= MOST_ZEROS;
      return numbers.written(plain ? number.toPlainString() : number.toString());
    }
    if (value instanceof Double || value instanceof Float) {
      return numbers.written(value.toString());
    }
    if (value instanceof Boolean truth && !truths.isEmpty()) {
      return truths.get(truth ? 0 : 1);
    }
    if (value instanceof Temporal) {
      return times.written(value);
    }
    if (value instanceof byte[] bytes) {
      return Base64.getEncoder().encodeToString(bytes);
    }
    return value instanceof Enum<?> constant ? constant.name() : value.toString();
  }
}
