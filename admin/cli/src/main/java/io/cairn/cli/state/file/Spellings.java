package io.cairn.cli.state.file;

import com.fasterxml.jackson.databind.JsonNode;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.text.Normalizer;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.StringJoiner;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;

/**
 * Says which keys a spreadsheet or an editor would turn into each other. Such keys have the same
 * <em>plain spelling</em>: a number lacks its leading zeros, and a text has composed accents and no
 * invisible characters. This class has no side effects.
 */
public final class Spellings {
  private static final Pattern INVISIBLE = Pattern.compile("\\p{Cf}");

  /** The ways in which a number with too many digits is shortened. */
  private static final List<UnaryOperator<BigDecimal>> SHORTENINGS =
      List.of(
          number -> Rounding.cut(number, Rounding.SPREADSHEET_DIGITS, RoundingMode.DOWN),
          number -> Rounding.cut(number, Rounding.SPREADSHEET_DIGITS, RoundingMode.HALF_UP),
          number -> isFinite(number) ? BigDecimal.valueOf(number.doubleValue()) : number,
          number -> isFinite(number) ? new BigDecimal(number.doubleValue()) : number);

  private Spellings() {}

  private static boolean isFinite(BigDecimal number) {
    return Double.isFinite(number.doubleValue());
  }

  /** Returns the plain spelling of a decoded key. */
  public static String plain(JsonNode key) {
    return spell(key, UnaryOperator.identity());
  }

  /** Returns the plain spellings that a stored key may have after a spreadsheet has saved it. */
  public static Set<String> afterSaving(JsonNode key) {
    String plain = plain(key);
    if (plain.length() <= Rounding.SPREADSHEET_DIGITS) {
      return Set.of(plain);
    }
    Set<String> spellings = new LinkedHashSet<>(List.of(plain));
    SHORTENINGS.forEach(shortening -> spellings.add(spell(key, shortening)));
    return spellings;
  }

  /** Returns whether a key has a number, and has all its numbers as a spreadsheet writes them. */
  public static boolean couldBeSaved(JsonNode key) {
    return hasNumber(key) && hasOnlySavedNumbers(key);
  }

  private static boolean hasNumber(JsonNode key) {
    for (JsonNode part : key) {
      if (hasNumber(part)) {
        return true;
      }
    }
    return key.isValueNode() && Rounding.number(key) != null;
  }

  private static boolean hasOnlySavedNumbers(JsonNode key) {
    for (JsonNode part : key) {
      if (!hasOnlySavedNumbers(part)) {
        return false;
      }
    }
    BigDecimal number = key.isValueNode() ? Rounding.number(key) : null;
    return number == null
        || (plain(key).equals(key.asText())
            && number.stripTrailingZeros().precision() <= Rounding.SPREADSHEET_DIGITS);
  }

  private static String spell(JsonNode key, UnaryOperator<BigDecimal> shortening) {
    if (key.isContainerNode()) {
      StringJoiner parts = new StringJoiner("\0");
      key.forEach(part -> parts.add(spell(part, shortening)));
      return parts.toString();
    }
    String text = key.asText();
    if (!text.chars().allMatch(c -> c < 0x80)) {
      text = INVISIBLE.matcher(Normalizer.normalize(text, Normalizer.Form.NFKC)).replaceAll("");
    }
    text = text.strip();
    // An apostrophe tells a spreadsheet that a number is text, and some save it with the number.
    BigDecimal number = Rounding.number(text.startsWith("'") ? text.substring(1) : text);
    if (number == null) {
      boolean truth = text.equalsIgnoreCase("true") || text.equalsIgnoreCase("false");
      return truth ? text.toLowerCase(Locale.ROOT) : text;
    }
    boolean isLong = number.precision() > Rounding.SPREADSHEET_DIGITS;
    return (isLong ? shortening.apply(number) : number).stripTrailingZeros().toPlainString();
  }

  /** Returns a value for a message, with escapes if it would look like the other value. */
  public static String show(JsonNode value, JsonNode other) {
    String text = value.toString();
    if (!plain(value).equals(plain(other))) {
      return text;
    }
    StringBuilder escaped = new StringBuilder();
    text.chars()
        .forEach(c -> escaped.append(c < 0x80 ? Character.toString(c) : "\\u%04x".formatted(c)));
    return escaped.toString();
  }
}
