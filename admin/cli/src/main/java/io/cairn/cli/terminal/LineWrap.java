package io.cairn.cli.terminal;

import io.cairn.process.text.VisibleText;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Wraps a line to the width of a terminal, without losing any of its text.
 *
 * <p>Lines are broken at spaces. Words, paths and {@code cairn} commands are never broken, so that
 * the user can copy them. If one of them is wider than the terminal, it gets a line of its own.
 * Continuation lines are indented. This class has no side effects.
 */
public final class LineWrap {
  private static final int USUAL_INDENT = 2;

  /**
   * Matches the prefix of a line whose width determines how far continuation lines are indented.
   * The prefix can be an alarm symbol such as {@code !!}, a label followed by padding, or just
   * leading spaces.
   */
  private static final Pattern LEAD = Pattern.compile("!! | [!?] |\\S{1,12} {2,8}(?=\\S)| {1,16}");

  /** Matches a command in quotes, with the punctuation around it. */
  private static final String QUOTED_COMMAND = "\\(?'(?:bin/)?cairn [^']{1,200}'\\S*";

  /**
   * Matches an unquoted command that extends to the end of the line. The command must start at the
   * beginning of the line, or after a colon or semicolon.
   */
  private static final String FINAL_COMMAND =
      "(?<=^ {0,16}|[:;] )(?:(?:bin/)?cairn|export) [^,;()]{1,300}$";

  private static final Pattern UNBREAKABLE =
      Pattern.compile(QUOTED_COMMAND + "|" + FINAL_COMMAND + "|[^ ]+");

  private LineWrap() {}

  /**
   * Splits the line into pieces that are at most {@code columns} wide. A line that already fits is
   * returned as the only piece.
   */
  public static List<String> of(String line, int columns) {
    if (Columns.of(line) <= columns) {
      return List.of(line);
    }
    String text = VisibleText.of(line);
    Matcher lead = LEAD.matcher(Sequence.without(text));
    String indent = " ".repeat(lead.lookingAt() ? lead.end() : USUAL_INDENT);
    List<String> lines = new ArrayList<>();
    String current = "";
    int end = 0;
    for (Matcher word = UNBREAKABLE.matcher(text); word.find(); end = word.end()) {
      String gap = text.substring(end, word.start());
      for (String piece : pieces(word.group(), columns - indent.length())) {
        boolean onlyLead = lines.isEmpty() && Columns.of(current + gap) <= indent.length();
        if (onlyLead || current.isEmpty() || Columns.of(current + gap + piece) <= columns) {
          current += gap + piece;
        } else {
          lines.add(current);
          // A word that fits only without the indentation is not indented.
          boolean fitsOnlyAlone =
              Columns.of(indent + piece) > columns && Columns.of(piece) <= columns;
          current = fitsOnlyAlone ? piece : indent + piece;
        }
        gap = "";
      }
    }
    lines.add(current);
    return lines;
  }

  /** Splits a word only if it is East Asian text, which is written without spaces. */
  private static List<String> pieces(String word, int columns) {
    boolean hasWideCharacters = Columns.of(word) > Sequence.without(word).length();
    return hasWideCharacters ? Words.wrap(word, columns) : List.of(word);
  }
}
