package io.cairn.formats.mapping;

import java.math.BigDecimal;
import java.math.BigInteger;

/**
 * Converts raw values from files to Java's number types. A value that is out of range is refused,
 * and so is a fraction where a whole number is expected.
 */
final class Numbers {

  /** The maximum number of digits in a {@code long}. */
  private static final int MAX_DIGITS = 19;

  /**
   * Limits the size of a {@code BigInteger}, because arithmetic on longer numbers takes too long.
   */
  private static final int MAX_DIGITS_OF_ANY = 1_000;

  private Numbers() {}

  /**
   * Converts a value to a whole number. It also accepts 66.0 and 6.6E+01, which spreadsheets write.
   *
   * @param most the largest allowed value; the smallest is {@code -most - 1}
   */
  static long whole(Object found, SpellingRules spelling, long most) {
    long number =
        found instanceof Long plain
            ? plain
            : found instanceof String text ? whole(spelling.number(text)) : exact(found, spelling);
    if (number > most || number < -most - 1) {
      throw new ArithmeticException("it does not fit");
    }
    return number;
  }

  private static long whole(String text) {
    for (int i = text.length() - 1; i >= 0; i--) {
      char c = text.charAt(i);
      if (c == '.' || c == 'e' || c == 'E') {
        return exact(new BigDecimal(text));
      }
    }
    return Long.parseLong(text);
  }

  private static long exact(Object found, SpellingRules spelling) {
    return exact(decimal(found, spelling));
  }

  private static long exact(BigDecimal number) {
    if (number.precision() - (long) number.scale() > MAX_DIGITS) {
      throw new ArithmeticException("it is too long");
    }
    return number.longValueExact();
  }

  static BigInteger bigInteger(Object found, SpellingRules spelling) {
    if (found instanceof BigInteger number) {
      return number;
    }
    BigDecimal number = decimal(found, spelling);
    if (number.precision() - (long) number.scale() > MAX_DIGITS_OF_ANY) {
      throw new ArithmeticException("it is too long");
    }
    return number.toBigIntegerExact();
  }

  static BigDecimal decimal(Object found, SpellingRules spelling) {
    if (found instanceof BigDecimal number) {
      return number;
    }
    if (found instanceof Long number) {
      return BigDecimal.valueOf(number);
    }
    if (found instanceof BigInteger number) {
      return new BigDecimal(number);
    }
    if (found instanceof Double || found instanceof Float) {
      // Converting through text turns the double 0.1 into the decimal 0.1, instead of its exact
      // binary value.
      return new BigDecimal(found.toString());
    }
    if (found instanceof String text) {
      return new BigDecimal(spelling.number(text));
    }
    throw new IllegalArgumentException("it is not a number");
  }

  static double floating(Object found, SpellingRules spelling) {
    if (found instanceof String text) {
      return isSpecial(text) ? special(text) : finite(Double.parseDouble(spelling.number(text)));
    }
    if (found instanceof Double || found instanceof Float) {
      return ((Number) found).doubleValue();
    }
    return finite(decimal(found, spelling).doubleValue());
  }

  static float single(Object found, SpellingRules spelling) {
    if (found instanceof Float number) {
      return number;
    }
    if (found instanceof String text && !isSpecial(text)) {
      return (float) finite(Float.parseFloat(spelling.number(text)));
    }
    double number = floating(found, spelling);
    return Double.isFinite(number) ? (float) finite((float) number) : (float) number;
  }

  private static double finite(double number) {
    if (Double.isInfinite(number)) {
      throw new ArithmeticException("it is too large");
    }
    return number;
  }

  /** Returns whether a text may be NaN or infinity, as Java, databases and pandas spell them. */
  private static boolean isSpecial(String text) {
    char last = text.charAt(text.length() - 1);
    return last == 'N' || last == 'n' || last == 'y' || last == 'f';
  }

  private static double special(String text) {
    boolean negative = text.startsWith("-");
    return switch (text.substring(negative || text.startsWith("+") ? 1 : 0)) {
      case "NaN", "nan" -> Double.NaN;
      case "Infinity", "inf" -> negative ? Double.NEGATIVE_INFINITY : Double.POSITIVE_INFINITY;
      default -> throw new NumberFormatException(text);
    };
  }
}
