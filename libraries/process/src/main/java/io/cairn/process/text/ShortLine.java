package io.cairn.process.text;

import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Shortens an error message to one line of limited length. This class has no side effects.
 *
 * <p>Error messages usually name the operation first and the actual cause last, as in {@code cannot
 * write /a/long/path: No space left on device}. If a line is too long, text is therefore removed
 * from its middle, so that it keeps its ending. Some messages end with {@link Advice}, which
 * suggests a command to fix the problem. That advice is kept intact too.
 */
public final class ShortLine {
  /**
   * The maximum length of the ending that is kept. This is long enough for the operating system's
   * file error messages, such as "No space left on device".
   */
  private static final int MAX_ENDING = 40;

  /**
   * Matches a cause at the end of a line. The cause either follows a colon or is in parentheses.
   * The message of a {@link java.io.FileNotFoundException} uses parentheses, for example.
   */
  private static final Pattern ENDING = Pattern.compile("(?:: [^:]+| \\([^()]+\\))$");

  private ShortLine() {}

  /**
   * Returns the first non-blank line of a text, trimmed. If the text ends with advice, that advice
   * is appended to the line.
   */
  public static String first(String text) {
    return Advice.in(text)
        .map(advice -> firstLine(advice.failure()) + advice.ending())
        .orElseGet(() -> firstLine(text));
  }

  private static String firstLine(String text) {
    return text.lines().map(String::strip).filter(line -> !line.isEmpty()).findFirst().orElse("");
  }

  /**
   * Shortens a line to at most {@code maxChars}, and puts "…" in place of the removed text. It
   * never splits a surrogate pair.
   */
  public static String cut(String line, int maxChars) {
    if (line.length() <= maxChars) {
      return line;
    }
    Optional<Advice> advice = Advice.in(line);
    int rest = maxChars - advice.map(Advice::ending).orElse("").length();
    if (advice.isPresent() && rest >= MAX_ENDING) {
      return cut(advice.get().failure(), rest) + advice.get().ending();
    }
    int from = line.length() - Math.min(MAX_ENDING, maxChars / 2);
    Matcher found = ENDING.matcher(line).region(from, line.length());
    String ending = found.find() ? found.group() : "";
    int end = maxChars - 1 - ending.length();
    if (Character.isHighSurrogate(line.charAt(end - 1))) {
      end--;
    }
    String start = line.substring(0, end).stripTrailing() + "…";
    // The removed text may have begun or ended a private part.
    boolean privateEnding = PrivateText.isInside(line, line.length() - ending.length());
    if (ending.isEmpty() || PrivateText.isInside(line, end) == privateEnding) {
      return start + ending;
    }
    return start + (privateEnding ? PrivateText.BEGIN : PrivateText.END) + ending;
  }
}
