package io.cairn.formats.mapping;

import java.time.DateTimeException;
import java.time.LocalDate;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Gives advice for a text that could not be converted, by suggesting a {@code Spelling} setting
 * that would make the text valid.
 */
public final class SpellingAdvice {

  /** The markers that common programs write for a missing value. */
  private static final Set<String> NULLS =
      Set.of("\\N", "NULL", "null", "NA", "N/A", "n/a", "#N/A", "<NA>", "NaN", "NaT", "None", "-");

  private static final Pattern DAY =
      Pattern.compile("(\\d{4}|\\d{1,2})([-./])(\\d{1,2})\\2(\\d{4}|\\d{1,2})(?!\\d).*");

  private static final String ISO = "yyyy-MM-dd";

  private SpellingAdvice() {}

  /** Returns whether common programs write this text for a missing value. */
  public static boolean isNullMark(String text) {
    return NULLS.contains(text);
  }

  /**
   * Returns the second half of an error message, which follows the quoted value. An example is
   * {@code , not a number}. Advice is appended if there is any.
   *
   * @param wanted the description of a valid value
   */
  static String after(String text, ScalarType type, String wanted, SpellingRules spelling) {
    String not = ", not " + wanted;
    if (NULLS.contains(text)) {
      return not + "; if that marks a missing value, use Spelling.nulls(\"" + text + "\")";
    }
    if (type.kind() == ScalarType.Kind.BOOLEAN) {
      return not + "; other words can be set with Spelling.booleans()";
    }
    Matcher day = DAY.matcher(text);
    if (!type.isTime() || spelling.times().dayTime() != null || !day.matches()) {
      return not;
    }
    String point = day.group(2);
    String first = day.group(1);
    String last = day.group(4);
    if (first.length() > 2) {
      String pattern = String.join(point, "yyyy", like("M", day.group(3)), like("d", last));
      return pattern.equals(ISO) ? not : not + by(pattern);
    }
    String year = like("y", last);
    String dayFirst = String.join(point, like("d", first), like("M", day.group(3)), year);
    String monthFirst = String.join(point, like("M", first), like("d", day.group(3)), year);
    int one = Integer.parseInt(first);
    int other = Integer.parseInt(day.group(3));
    if (one > 12 || point.equals(".")) {
      return not + by(dayFirst);
    }
    if (other > 12) {
      return not + by(monthFirst);
    }
    try {
      int in = Integer.parseInt(last) + (last.length() > 2 ? 0 : 2_000);
      return ": is it %s or %s? Use Spelling.days(\"%s\") or days(\"%s\")"
          .formatted(
              LocalDate.of(in, other, one), LocalDate.of(in, one, other), dayFirst, monthFirst);
    } catch (DateTimeException e) {
      return not; // The month or the day is 0.
    }
  }

  /**
   * Repeats a date pattern letter once for each of the given digits. A pattern with a single letter
   * also accepts two digits.
   */
  private static String like(String letter, String digits) {
    return letter.repeat(digits.length());
  }

  private static String by(String pattern) {
    return "; use Spelling.days(\"" + pattern + "\")";
  }
}
