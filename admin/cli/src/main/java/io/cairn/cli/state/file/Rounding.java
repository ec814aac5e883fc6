package io.cairn.cli.state.file;

import com.fasterxml.jackson.databind.JsonNode;
import io.cairn.statereader.values.BadValueException;
import io.cairn.statereader.values.Shape;
import java.math.BigDecimal;
import java.math.MathContext;
import java.math.RoundingMode;
import java.util.Map;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Recognizes numbers that have lost digits on their way through a spreadsheet, or through another
 * tool that computes with doubles. This class has no side effects.
 */
final class Rounding {
  /** The significant digits that a spreadsheet keeps. */
  static final int SPREADSHEET_DIGITS = 15;

  static final String CURE = "or add --as-written";

  /** The most significant digits with which a double is printed. */
  private static final int DOUBLE_DIGITS = 17;

  /** A cell of the default format shows about this many digits, and only they are saved. */
  private static final int SHOWN_DIGITS = 9;

  /** From these magnitudes on, a double and a float cannot hold every whole number. */
  private static final double INEXACT_DOUBLE = 0x1p53;

  private static final double INEXACT_FLOAT = 0x1p24;

  /** A spreadsheet writes this form. Java and Python write no plus sign or a lower-case e. */
  private static final Pattern SPREADSHEET_NOTATION =
      Pattern.compile("-?\\d([.,]\\d{1,14})?E\\+\\d{2,3}");

  private static final Pattern NUMBER =
      Pattern.compile("[-+]?(\\d{1,100}(\\.\\d{0,100})?|\\.\\d{1,100})([eE][-+]?\\d{1,3})?");

  private Rounding() {}

  /** Returns the number that a value or its text is, or null if it is none. */
  static @Nullable BigDecimal number(JsonNode value) {
    return value.isBigDecimal() ? value.decimalValue() : number(value.asText().strip());
  }

  static @Nullable BigDecimal number(String text) {
    return NUMBER.matcher(text).matches() ? new BigDecimal(text) : null;
  }

  /** Returns the refusal of the first part of a cell that is visibly rounded, or null. */
  static @Nullable BadValueException visible(Shape shape, JsonNode cell, FileKind kind) {
    if (!cell.isContainerNode()) {
      return isVisible(shape, cell, kind)
          ? new BadValueException(
              ("'%s' is a number in scientific notation, and has probably been rounded; write all"
                      + " its digits, %s")
                  .formatted(cell.asText(), CURE))
          : null;
    }
    for (int i = 0; shape instanceof Shape.ListOf list && cell.isArray() && i < cell.size(); i++) {
      BadValueException found = visible(list.element(), cell.get(i), kind);
      if (found != null) {
        return found;
      }
    }
    for (Map.Entry<String, JsonNode> field : cell.properties()) {
      Shape of =
          shape instanceof Shape.Struct struct
              ? struct.fields().get(field.getKey())
              : shape instanceof Shape.MapOf map ? map.value() : null;
      BadValueException found = of == null ? null : visible(of, field.getValue(), kind);
      if (found != null) {
        return found.within(field.getKey());
      }
    }
    return null;
  }

  private static boolean isVisible(Shape shape, JsonNode cell, FileKind kind) {
    boolean exact =
        shape == Shape.Scalar.INT || shape == Shape.Scalar.LONG || shape == Shape.Scalar.DECIMAL;
    boolean text = shape == Shape.Scalar.STRING;
    if (cell.isDouble() || cell.isFloat()) {
      double size = Math.abs(cell.doubleValue());
      return (exact || text) && size >= (cell.isFloat() ? INEXACT_FLOAT : INEXACT_DOUBLE);
    } else if (cell.isBigDecimal()) {
      return (exact || text) && cell.decimalValue().scale() < 0;
    } else if (!cell.isTextual() || kind == FileKind.PARQUET) {
      return false;
    }
    String written = cell.asText();
    if (exact) {
      boolean exponent = written.indexOf('E') >= 0 || written.indexOf('e') >= 0;
      BigDecimal number = exponent ? number(cell) : null;
      return number != null && number.scale() < 0;
    }
    return kind == FileKind.CSV
        && (text || shape == Shape.Scalar.DOUBLE || shape == Shape.Scalar.FLOAT)
        && written.contains("E+")
        && SPREADSHEET_NOTATION.matcher(written).matches();
  }

  /**
   * Returns whether a number is the stored one without its last digits.
   *
   * @param shown whether a fraction also counts if it has only the digits that a cell shows
   */
  static boolean isRounded(BigDecimal given, BigDecimal stored, boolean shown) {
    if (given.compareTo(stored) == 0) {
      return false;
    }
    int wholeDigits = stored.precision() - stored.scale();
    for (int digits = 1; digits <= DOUBLE_DIGITS && digits < stored.precision(); digits++) {
      int decimals = digits - wholeDigits;
      boolean plausible =
          digits >= SPREADSHEET_DIGITS
              || (shown && decimals >= 0 && Math.max(digits, decimals) >= SHOWN_DIGITS);
      if (plausible
          && (given.compareTo(cut(stored, digits, RoundingMode.DOWN)) == 0
              || given.compareTo(cut(stored, digits, RoundingMode.HALF_UP)) == 0)) {
        return true;
      }
    }
    return stored.precision() > SPREADSHEET_DIGITS && isDoubleOf(given, stored);
  }

  /** A tool prints a double either with all its digits, or with as few as identify it. */
  private static boolean isDoubleOf(BigDecimal given, BigDecimal stored) {
    double nearest = stored.doubleValue();
    return Double.isFinite(nearest)
        && given.doubleValue() == nearest
        && (given.compareTo(new BigDecimal(nearest)) == 0
            || given.stripTrailingZeros().precision()
                < Math.min(DOUBLE_DIGITS + 1, stored.stripTrailingZeros().precision()));
  }

  static BigDecimal cut(BigDecimal number, int digits, RoundingMode mode) {
    return number.round(new MathContext(digits, mode));
  }
}
