package io.cairn.formats;

import java.math.BigDecimal;
import java.time.ZoneId;
import java.time.temporal.Temporal;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * Describes how null, numbers, booleans, dates and times are written as text. A spelling applies to
 * every cell of a CSV file. In other formats, it applies to strings that are read as another type.
 * An ambiguous value is refused, and the error names both possible readings. This class is
 * immutable: each method returns a copy with one setting changed.
 *
 * <pre>{@code
 * Spelling german = Spelling.standard().decimalComma().days("dd.MM.yyyy").nulls("", "k. A.");
 * Csv.of(Sale.class).spelling(german)
 * }</pre>
 */
public final class Spelling {
  private static final Spelling STANDARD =
      new Spelling(List.of(), List.of(), NumberText.POINT, TimeText.ISO);

  /**
   * A number with more zeros than this is written with an exponent. Otherwise a value as short as
   * {@code 1E+1000000000} would expand to a billion digits.
   */
  private static final int MOST_ZEROS = 1_000;

  private final List<String> nulls;

  /**
   * The words for true and false, in this order. If the list is empty, "true" and "false" are
   * written.
   */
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
   * Returns the spelling that most programs use: {@code 1234.5}, {@code 2001-01-31} and {@code
   * 2001-01-31 23:59:00+01}. The words true, t, yes, y, on and 1 are read as true. There are no
   * null markers.
   */
  public static Spelling standard() {
    return STANDARD;
  }

  /**
   * Returns a copy that reads the given markers as null, such as {@code "\\N"}, {@code "NULL"} or
   * {@code "NA"}. The first marker is also written for null. An empty marker stands for a cell that
   * is empty and has no quotes.
   */
  public Spelling nulls(String... marks) {
    return new Spelling(List.of(marks), truths, numbers, times);
  }

  /**
   * Returns a copy that writes these words for true and false, such as {@code ja} and {@code nein}.
   * They are read in addition to the standard words.
   */
  public Spelling booleans(String yes, String no) {
    return new Spelling(nulls, List.of(yes, no), numbers, times);
  }

  /**
   * Returns a copy for numbers with a decimal comma and optional grouping points, such as {@code
   * 1.234,5}.
   */
  public Spelling decimalComma() {
    return new Spelling(nulls, truths, NumberText.DECIMAL_COMMA, times);
  }

  /** Returns a copy for numbers with commas as thousands separators, such as {@code 1,234.5}. */
  public Spelling thousandsComma() {
    return new Spelling(nulls, truths, NumberText.THOUSANDS_COMMA, times);
  }

  /**
   * Returns a copy with the given pattern for dates. A timestamp is then such a date, followed by a
   * space and the time of day.
   *
   * @param pattern a {@link java.time.format.DateTimeFormatter} pattern, such as {@code dd.MM.yyyy}
   */
  public Spelling days(String pattern) {
    return new Spelling(nulls, truths, numbers, times.withDays(pattern));
  }

  /**
   * Returns a copy with the given pattern for timestamps, which have a date and a time of day.
   *
   * @param pattern a {@link java.time.format.DateTimeFormatter} pattern, such as {@code MM/dd/yyyy
   *     hh:mm a}
   */
  public Spelling times(String pattern) {
    return new Spelling(nulls, truths, numbers, times.withTimes(pattern));
  }

  /**
   * Returns a copy with the given pattern for times of day without a date.
   *
   * @param pattern a {@link java.time.format.DateTimeFormatter} pattern, such as {@code h:mm a}
   */
  public Spelling clock(String pattern) {
    return new Spelling(nulls, truths, numbers, times.withClock(pattern));
  }

  /** Returns a copy that assumes the given time zone for timestamps that name no zone or offset. */
  public Spelling zone(ZoneId zone) {
    return new Spelling(nulls, truths, numbers, times.in(zone));
  }

  TimeText times() {
    return times;
  }

  /** Converts a number in this spelling to the notation that Java parses. */
  String number(String text) {
    return numbers.plain(text);
  }

  /** Returns whether a text is a null marker. The result is false for an empty text. */
  boolean isNull(String text) {
    return !nulls.isEmpty() && !text.isEmpty() && nulls.contains(text);
  }

  /** Returns whether an empty cell is null even in a column of strings. */
  boolean isNothingNull() {
    return nulls.contains("");
  }

  /** Returns the text that is written for null. */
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

  /** Formats a scalar value as text. */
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
