package io.cairn.cli.terminal;

import io.cairn.process.VisibleText;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Wraps a line to the width of a terminal, without losing any of its text.
 *
 * <p>Lines are broken at spaces. A word, a path or a {@code cairn} command is never broken, so that
 * it can be copied. If it is wider than the terminal, it gets a line of its own. Continuation lines
 * are indented. This class has no side effects.
 */
public final class LineWrap {
  private static final int USUAL_INDENT = 2;

  /** Matches an alarm's mark, a label that is padded to a column, or the line's indentation. */
  private static final Pattern LEAD = Pattern.compile("!! | [!?] |\\S{1,12} {2,8}(?=\\S)| {1,16}");

  /** Matches a command in quotes, with the punctuation around it. */
  private static final String QUOTED_COMMAND = "\\(?'(?:bin/)?cairn [^']{1,200}'\\S*";

  /** Matches a command that ends the line, and that begins the line or follows punctuation. */
  private static final String FINAL_COMMAND =
      "(?<=^ {0,16}|[:;] )(?:(?:bin/)?cairn|export) [^,;()]{1,300}$";

  private static final Pattern UNBREAKABLE =
      Pattern.compile(QUOTED_COMMAND + "|" + FINAL_COMMAND + "|[^ ]+");

  private LineWrap() {}

  /** Returns the line in pieces of at most {@code columns} columns. A line that fits is kept. */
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
