package io.cairn.cli.terminal;

import java.util.SplittableRandom;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Creates the escape sequences that colour text and move the cursor.
 *
 * <p>Cairn's own escape sequences must reach the terminal, but those in a user's text must not. So
 * that the two can be told apart, Cairn's sequences begin with an unpredictable marker instead of
 * the escape character. When {@link Screen} prints a text, it first replaces all real control
 * characters with harmless printable codes. Then it replaces each marker with the escape character.
 */
public final class Sequence {
  private static final String MARK =
      "<" + Long.toUnsignedString(new SplittableRandom().nextLong(), Character.MAX_RADIX) + ">";

  private static final Pattern WHOLE = Pattern.compile(MARK + "(\\[[?0-9;]*[A-Za-z]|\\|)");

  /**
   * Marks the end of a table cell that contains Hebrew or Arabic text. Without this, a terminal
   * would treat that cell and a number in the next cell as one right-to-left text, and would swap
   * the two.
   */
  static final String EDGE = MARK + "|";

  private static final String LEFT_TO_RIGHT = "\u200e";

  private Sequence() {}

  /**
   * Returns the escape sequence with this code, beginning with the marker. For example, the code
   * {@code 31m} makes text red.
   */
  public static String of(String code) {
    return MARK + "[" + code;
  }

  /**
   * Returns the text as it is sent to a terminal or a file, with the markers replaced by real
   * control characters.
   */
  static String sent(String text, boolean terminal) {
    return text.contains(MARK)
        ? text.replace(EDGE, terminal ? LEFT_TO_RIGHT : "").replace(MARK, "\u001b")
        : text;
  }

  /**
   * Returns the length of the sequence that starts with a marker at this index, or 0 if there is
   * none.
   */
  static int lengthAt(String text, int place) {
    if (!text.startsWith(MARK, place)) {
      return 0;
    }
    Matcher ours = WHOLE.matcher(text).region(place, text.length());
    return ours.lookingAt() ? ours.end() - place : 0;
  }

  /** Returns the text without the sequences that this class has created. */
  static String without(String text) {
    return text.contains(MARK) ? WHOLE.matcher(text).replaceAll("") : text;
  }
}
