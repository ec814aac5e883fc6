package io.cairn.formats.mapping;

import java.math.BigDecimal;
import java.time.ZoneId;
import java.time.temporal.Temporal;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * Parses and formats null, numbers, booleans and times as text. This is the implementation of the
 * public class {@code Spelling}, which documents each setting. This class is immutable.
 */
public final class SpellingRules {
  public static final SpellingRules STANDARD =
      new SpellingRules(List.of(), List.of(), NumberText.POINT, TimeText.ISO);

  /**
   * A number with more zeros than this is written with an exponent. Otherwise a value as short as
   * {@code 1E+1000000000} would expand to a billion digits.
   */
  private static final int MAX_ZEROS = 1_000;

  private final List<String> nulls;

  /**
   * The words for true and false, in this order. If the list is empty, "true" and "false" are
   * written.
   */
  private final List<String> booleans;

  private final NumberText numbers;
  private final TimeText times;

  private SpellingRules(
      List<String> nulls, List<String> booleans, NumberText numbers, TimeText times) {
    this.nulls = List.copyOf(nulls);
    this.booleans = booleans;
    this.numbers = numbers;
    this.times = times;
  }

  public SpellingRules withNulls(List<String> marks) {
    return new SpellingRules(marks, booleans, numbers, times);
  }

  public SpellingRules withBooleans(String yes, String no) {
    return new SpellingRules(nulls, List.of(yes, no), numbers, times);
  }

  public SpellingRules decimalComma() {
    return new SpellingRules(nulls, booleans, NumberText.DECIMAL_COMMA, times);
  }

  public SpellingRules thousandsComma() {
    return new SpellingRules(nulls, booleans, NumberText.THOUSANDS_COMMA, times);
  }

  public SpellingRules withDays(String pattern) {
    return new SpellingRules(nulls, booleans, numbers, times.withDays(pattern));
  }

  public SpellingRules withTimes(String pattern) {
    return new SpellingRules(nulls, booleans, numbers, times.withTimes(pattern));
  }

  public SpellingRules withClock(String pattern) {
    return new SpellingRules(nulls, booleans, numbers, times.withClock(pattern));
  }

  public SpellingRules withZone(ZoneId zone) {
    return new SpellingRules(nulls, booleans, numbers, times.in(zone));
  }

  public TimeText times() {
    return times;
  }

  /** Converts a number from the notation of these rules to the notation that Java parses. */
  String number(String text) {
    return numbers.plain(text);
  }

  /**
   * Returns whether a text is one of the null markers, such as "NA", that stand for a missing
   * value. The result is false for an empty text.
   */
  public boolean isNull(String text) {
    return !nulls.isEmpty() && !text.isEmpty() && nulls.contains(text);
  }

  /** Returns whether an empty cell is null even in a column of strings. */
  public boolean isEmptyCellNull() {
    return nulls.contains("");
  }

  /** Returns the text that is written for null. */
  public String nullMarker() {
    return nulls.isEmpty() ? "" : nulls.get(0);
  }

  boolean bool(String text) {
    if (!booleans.isEmpty() && booleans.stream().anyMatch(text::equalsIgnoreCase)) {
      return booleans.get(0).equalsIgnoreCase(text);
    }
    return switch (text.toLowerCase(Locale.ROOT)) {
      case "true", "t", "yes", "y", "on", "1" -> true;
      case "false", "f", "no", "n", "off", "0" -> false;
      default -> throw new IllegalArgumentException(text);
    };
  }

  /** Formats a scalar value as text. */
  public String text(@Nullable Object value) {
    if (value == null) {
      return nullMarker();
    }
    if (value instanceof BigDecimal number) {
      boolean plain = Math.abs((long) number.scale()) <= MAX_ZEROS;
      return numbers.written(plain ? number.toPlainString() : number.toString());
    }
    if (value instanceof Double || value instanceof Float) {
      return numbers.written(value.toString());
    }
    if (value instanceof Boolean bool && !booleans.isEmpty()) {
      return booleans.get(bool ? 0 : 1);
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
