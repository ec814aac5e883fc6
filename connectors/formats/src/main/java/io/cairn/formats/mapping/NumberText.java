package io.cairn.formats.mapping;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The notations of numbers in text. Every notation also accepts spaces and apostrophes as thousands
 * separators, because these characters cannot be mistaken for a decimal separator.
 */
enum NumberText {
  /**
   * A decimal point, as in {@code 1234.5}. Commas are accepted only where they cannot be decimal
   * commas.
   */
  POINT(".,"),
  /** A decimal comma, as in {@code 1.234,5}. */
  DECIMAL_COMMA("."),
  /** Commas as thousands separators, as in {@code 1,234.5}. */
  THOUSANDS_COMMA(",");

  private final Pattern form;

  /**
   * Creates a notation.
   *
   * @param groups the characters that may separate groups of digits, besides spaces and apostrophes
   */
  NumberText(String groups) {
    String group = "([ \u00A0\u2009\u202F'\u2019" + groups + "])";
    this.form =
        Pattern.compile(
            "([-+\u2212]?)([1-9]\\d{0,2}"
                + group
                + "\\d{3}(?:\\3\\d{3})*|\\d*)(?:([.,])(\\d*))?([eE][-+]?\\d+)?");
  }

  /** The maximum length of a number. A longer text is rejected without being parsed. */
  private static final int MAX_CHARACTERS = 1_000;

  /** Converts a number in this notation to the notation that Java parses. */
  String plain(String text) {
    if (text.length() > MAX_CHARACTERS) {
      throw new NumberFormatException("it is too long");
    }
    for (int i = 0; i < text.length(); i++) {
      char c = text.charAt(i);
      boolean known = (c >= '0' && c <= '9') || c == '-' || c == '+' || c == 'E' || c == 'e';
      if (!known && (c != '.' || this == DECIMAL_COMMA)) {
        return normalized(text);
      }
    }
    return text;
  }

  private String normalized(String text) {
    Matcher match = form.matcher(text);
    if (!match.matches()) {
      throw new NumberFormatException(text);
    }
    String group = match.group(3) == null ? "" : match.group(3);
    String point = match.group(4) == null ? "" : match.group(4);
    check(text, group, point);
    String whole = group.isEmpty() ? match.group(2) : match.group(2).replace(group, "");
    return match.group(1).replace('\u2212', '-')
        + whole
        + (point.isEmpty() ? "" : "." + match.group(5))
        + (match.group(6) == null ? "" : match.group(6));
  }

  private void check(String text, String group, String point) {
    boolean comma = this == DECIMAL_COMMA;
    String digits = text.replaceAll("[.,]", "");
    if (this == POINT && group.equals(",") && point.isEmpty() && count(text, ',') == 1) {
      throw unclear(text, digits + " or " + text.replace(',', '.'));
    }
    if (this == POINT && (group.equals(".") || point.equals(","))) {
      throw new UnfitValueException(
          "is '" + text + "', not a number with a decimal point; see Spelling.decimalComma()",
          null);
    }
    if (point.equals(comma ? "." : ",")) {
      throw new UnfitValueException(
          "is '"
              + text
              + "', not a number with a "
              + (comma ? "comma" : "point")
              + " before its decimals",
          null);
    }
  }

  private static UnfitValueException unclear(String text, String readings) {
    return new UnfitValueException(
        "is '"
            + text
            + "': is it "
            + readings
            + "? Use Spelling.thousandsComma() or decimalComma()",
        null);
  }

  private static long count(String text, char wanted) {
    return text.chars().filter(c -> c == wanted).count();
  }

  /** Converts a number in Java's notation to this notation. */
  String written(String number) {
    return this == DECIMAL_COMMA ? number.replace('.', ',') : number;
  }
}
