package io.cairn.formats;

import io.cairn.formats.mapping.SpellingRules;
import java.time.ZoneId;
import java.util.List;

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
  private static final Spelling STANDARD = new Spelling(SpellingRules.STANDARD);

  private final SpellingRules rules;

  Spelling(SpellingRules rules) {
    this.rules = rules;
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
    return new Spelling(rules.withNulls(List.of(marks)));
  }

  /**
   * Returns a copy that writes these words for true and false, such as {@code ja} and {@code nein}.
   * They are read in addition to the standard words.
   */
  public Spelling booleans(String yes, String no) {
    return new Spelling(rules.withBooleans(yes, no));
  }

  /**
   * Returns a copy for numbers with a decimal comma and optional grouping points, such as {@code
   * 1.234,5}.
   */
  public Spelling decimalComma() {
    return new Spelling(rules.decimalComma());
  }

  /** Returns a copy for numbers with commas as thousands separators, such as {@code 1,234.5}. */
  public Spelling thousandsComma() {
    return new Spelling(rules.thousandsComma());
  }

  /**
   * Returns a copy with the given pattern for dates. A timestamp is then such a date, followed by a
   * space and the time of day.
   *
   * @param pattern a {@link java.time.format.DateTimeFormatter} pattern, such as {@code dd.MM.yyyy}
   */
  public Spelling days(String pattern) {
    return new Spelling(rules.withDays(pattern));
  }

  /**
   * Returns a copy with the given pattern for timestamps, which have a date and a time of day.
   *
   * @param pattern a {@link java.time.format.DateTimeFormatter} pattern, such as {@code MM/dd/yyyy
   *     hh:mm a}
   */
  public Spelling times(String pattern) {
    return new Spelling(rules.withTimes(pattern));
  }

  /**
   * Returns a copy with the given pattern for times of day without a date.
   *
   * @param pattern a {@link java.time.format.DateTimeFormatter} pattern, such as {@code h:mm a}
   */
  public Spelling clock(String pattern) {
    return new Spelling(rules.withClock(pattern));
  }

  /** Returns a copy that assumes the given time zone for timestamps that name no zone or offset. */
  public Spelling zone(ZoneId zone) {
    return new Spelling(rules.withZone(zone));
  }

  SpellingRules rules() {
    return rules;
  }
}
