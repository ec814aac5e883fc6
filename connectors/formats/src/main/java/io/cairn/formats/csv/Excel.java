package io.cairn.formats.csv;

import io.cairn.formats.mapping.SpellingRules;
import java.text.DateFormatSymbols;
import java.text.DecimalFormatSymbols;
import java.time.chrono.IsoChronology;
import java.time.format.DateTimeFormatterBuilder;
import java.time.format.FormatStyle;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The conventions with which Excel saves and opens CSV files in one locale. This class is
 * immutable.
 */
public final class Excel {

  private static final Map<String, List<String>> BOOLEANS =
      Map.of(
          "de", List.of("WAHR", "FALSCH"),
          "es", List.of("VERDADERO", "FALSO"),
          "fr", List.of("VRAI", "FAUX"),
          "it", List.of("VERO", "FALSO"),
          "nl", List.of("WAAR", "ONWAAR"),
          "pl", List.of("PRAWDA", "FAŁSZ"),
          "pt", List.of("VERDADEIRO", "FALSO"),
          "sv", List.of("SANT", "FALSKT"));

  private static final List<String> DEFAULT_BOOLEANS = List.of("TRUE", "FALSE");

  /** The countries that use a decimal point but still separate fields with semicolons. */
  private static final Set<String> POINT_AND_SEMICOLON = Set.of("CH", "LI");

  /** The maximum length of a string literal in an Excel formula. */
  private static final int MAX_CHARACTERS = 255;

  private final Locale locale;

  /**
   * Matches the start of strings that Excel would mistake for a formula, a number, a date or a
   * boolean.
   */
  private final Pattern misread;

  public Excel(Locale locale) {
    this.locale = locale;
    String months =
        Stream.of(locale, Locale.ENGLISH)
            .map(DateFormatSymbols::getInstance)
            .flatMap(
                one -> Stream.of(one.getShortMonths(), one.getMonths()).flatMap(Arrays::stream))
            .map(month -> month.replace(".", ""))
            .filter(month -> !month.isEmpty())
            .map(Pattern::quote)
            .distinct()
            .collect(Collectors.joining("|"));
    String booleans = String.join("|", booleans()) + "|" + String.join("|", DEFAULT_BOOLEANS);
    this.misread =
        Pattern.compile(
            "\\s*(?:[-=+@#]|[(.,\\s\\p{Sc}]*\\d|(?:"
                + months
                + ")[-., /]*\\d|(?:"
                + booleans
                + ")\\s*\\z)",
            Pattern.CASE_INSENSITIVE | Pattern.UNICODE_CASE);
  }

  private List<String> booleans() {
    return BOOLEANS.getOrDefault(locale.getLanguage(), DEFAULT_BOOLEANS);
  }

  /**
   * Returns the rules by which Excel writes dates, booleans and numbers in this locale.
   *
   * @param given the rules from which the time zone and the texts for null are taken
   */
  public SpellingRules spelling(SpellingRules given) {
    String day =
        DateTimeFormatterBuilder.getLocalizedDateTimePattern(
            FormatStyle.SHORT, null, IsoChronology.INSTANCE, locale);
    SpellingRules spelling =
        given
            .withDays(day.replaceAll("y+", "yyyy"))
            .withBooleans(booleans().get(0), booleans().get(1));
    return hasDecimalComma() ? spelling.decimalComma() : spelling.thousandsComma();
  }

  /** Returns the field separator. It is a semicolon wherever numbers have a decimal comma. */
  char separator() {
    return hasDecimalComma() || POINT_AND_SEMICOLON.contains(locale.getCountry()) ? ';' : ',';
  }

  private boolean hasDecimalComma() {
    return DecimalFormatSymbols.getInstance(locale).getDecimalSeparator() == ',';
  }

  /**
   * Returns a string unchanged, or wrapped in a formula such as {@code ="007"} if Excel would
   * otherwise convert it to another type.
   */
  public String guarded(String text) {
    if (!misread.matcher(text).lookingAt()) {
      return text;
    }
    StringBuilder formula = new StringBuilder("=");
    for (int i = 0; i < text.length(); ) {
      int end = Math.min(text.length(), i + MAX_CHARACTERS);
      end -= Character.isHighSurrogate(text.charAt(end - 1)) && end < text.length() ? 1 : 0;
      formula.append(i == 0 ? "\"" : "&\"");
      formula.append(text.substring(i, end).replace("\"", "\"\"")).append('"');
      i = end;
    }
    return formula.toString();
  }

  /** Reverses {@link #guarded}. A cell that is not such a formula is returned unchanged. */
  public static String unguarded(String cell) {
    if (!cell.startsWith("=\"")) {
      return cell;
    }
    StringBuilder text = new StringBuilder();
    int at = 1;
    while (at < cell.length() && cell.charAt(at) == '"') {
      boolean doubled;
      do {
        int quote = cell.indexOf('"', at + 1);
        if (quote < 0) {
          return cell;
        }
        text.append(cell, at + 1, quote);
        at = quote + 1;
        doubled = at < cell.length() && cell.charAt(at) == '"';
        text.append(doubled ? "\"" : "");
      } while (doubled);
      if (at == cell.length()) {
        return text.toString();
      }
      if (cell.charAt(at) != '&') {
        return cell;
      }
      at++;
    }
    return cell;
  }
}
