package io.cairn.process;

import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The message of a failure in one line of limited length. Pure.
 *
 * <p>Such messages tend to say first what was tried, then with which file, and only at the end what
 * went wrong: {@code cannot write /a/long/path: No space left on device}. So a line that is too
 * long loses its middle, and keeps those last words. {@link Advice} at its end stays whole.
 */
public final class ShortLine {
  /** The last words, with their signs: the C library's longest for a file are about so long. */
  private static final int MAX_ENDING = 40;

  /** After a colon, or in brackets, as {@link java.io.FileNotFoundException} has them. */
  private static final Pattern ENDING = Pattern.compile("(?:: [^:]+| \\([^()]+\\))$");

  private ShortLine() {}

  /** The first line of a text that is not blank, without the space around it. */
  public static String first(String text) {
    return Advice.in(text)
        .map(advice -> firstLine(advice.failure()) + advice.ending())
        .orElseGet(() -> firstLine(text));
  }

  private static String firstLine(String text) {
    return text.lines().map(String::strip).filter(line -> !line.isEmpty()).findFirst().orElse("");
  }

  /** At most {@code maxChars}, cut between characters; "…" stands for what is left out. */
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
    return line.substring(0, end).stripTrailing() + "…" + ending;
  }
}
