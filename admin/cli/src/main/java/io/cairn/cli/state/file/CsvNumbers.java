package io.cairn.cli.state.file;

import io.cairn.cli.state.file.ReadOptions.DecimalMark;
import io.cairn.statereader.values.BadValueException;
import io.cairn.statereader.values.Shape;
import java.io.IOException;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Reads the decimal marks and thousands separators of one CSV file. Only one thread may use an
 * instance.
 *
 * <p>{@code 7.348} is a fraction in some countries and 7348 in others. A file with commas between
 * its cells has decimal points. A file with semicolons comes from a country with decimal commas or
 * has been converted, so both marks are possible. A file with another separator has decimal points
 * if any of its numbers shows that.
 */
final class CsvNumbers {
  private static final Pattern WITH_COMMA = numbers(",", "\\.");
  private static final Pattern WITH_POINT = numbers("\\.", ",");
  private static final Pattern AMBIGUOUS = Pattern.compile("[-+]?[1-9]\\d{0,2}[.,]\\d{3}");

  /** A longer text is left to the parser of its type, because patterns recurse on its groups. */
  private static final int MAX_LENGTH = 200;

  private static final Set<Shape> WHOLE = Set.of(Shape.Scalar.INT, Shape.Scalar.LONG);
  private static final Set<Shape> FRACTIONS =
      Set.of(Shape.Scalar.FLOAT, Shape.Scalar.DOUBLE, Shape.Scalar.DECIMAL);

  private final char separator;
  private final @Nullable DecimalMark mark;
  private boolean hasDecimalPoint;

  /** The refusal of the first number that is ambiguous unless another has a decimal point. */
  private @Nullable IOException unproven;

  CsvNumbers(char separator, @Nullable DecimalMark mark) {
    this.separator = separator;
    this.mark = mark;
  }

  /** A number has either thousands separators or an exponent. */
  private static Pattern numbers(String mark, String thousands) {
    return Pattern.compile(
        "[-+]?([1-9]\\d{0,2}(%2$s\\d{3})+(%1$s\\d+)?|\\d+(%1$s\\d+)?([eE][-+]?\\d+)?)"
            .formatted(mark, thousands));
  }

  /**
   * Returns a cell with a decimal point and without thousands separators, if it is a number.
   *
   * @throws BadValueException if its marks have no certain meaning
   */
  String plain(String cell, Shape shape, String column, long line) {
    if (!(shape instanceof Shape.Scalar && (WHOLE.contains(shape) || FRACTIONS.contains(shape)))
        || (cell.indexOf('.') < 0 && cell.indexOf(',') < 0)
        || cell.length() > MAX_LENGTH) {
      return cell;
    }
    String text = cell.strip();
    try {
      if (mark != null) {
        return withMark(text, mark);
      } else if (!AMBIGUOUS.matcher(text).matches()) {
        return unambiguous(text);
      } else if (separator == ';' || WHOLE.contains(shape) || text.contains(",")) {
        throw ambiguous(text);
      }
    } catch (BadValueException e) {
      throw e.within(column);
    }
    if (separator != ',' && unproven == null) {
      unproven = FileKind.refusal("line " + line, ambiguous(text).within(column));
    }
    return text;
  }

  private static String withMark(String text, DecimalMark mark) {
    if (mark == DecimalMark.POINT) {
      return WITH_POINT.matcher(text).matches() ? text.replace(",", "") : text;
    } else if (!WITH_COMMA.matcher(text).matches()) {
      throw new BadValueException("'" + text + "' is not a number with a decimal comma");
    }
    return text.replace(".", "").replace(',', '.');
  }

  private String unambiguous(String text) {
    boolean comma = WITH_COMMA.matcher(text).matches();
    if (comma && separator == ';' && !text.contains(".")) {
      return text.replace(',', '.');
    } else if (comma || (text.contains(",") && WITH_POINT.matcher(text).matches())) {
      throw new BadValueException(
          "'%s' is not a plain number; to read it, add --decimal-mark %s"
              .formatted(text, comma ? "comma" : "point"));
    }
    hasDecimalPoint = true;
    return text;
  }

  static BadValueException ambiguous(String text) {
    return new BadValueException(
        ("'%s' is ambiguous, because it may also mean %s; add --decimal-mark point or"
                + " --decimal-mark comma")
            .formatted(text, text.replaceAll("[.,]", "")));
  }

  /** Refuses the file if it has ended without showing what an ambiguous number means. */
  void finish() throws IOException {
    if (unproven != null && !hasDecimalPoint) {
      throw unproven;
    }
  }
}
