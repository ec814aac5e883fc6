package io.cairn.formats.csv;

import io.cairn.api.files.BrokenRecordException;
import io.cairn.formats.text.Syntax;
import io.cairn.formats.text.TextRecords;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;

/**
 * The cells of one CSV row. Spaces around a cell are removed, unless they are inside quotes.
 *
 * @param quoted the indexes of the cells that were quoted or contain escaped characters
 */
public record CsvCells(List<String> texts, BitSet quoted) {
  private static final BitSet NONE = new BitSet();

  /** The character that means null when it follows a backslash. */
  private static final char NULL = 'N';

  /** Splits a row from {@link TextRecords} into its cells. */
  public static CsvCells of(String row, Syntax syntax) throws BrokenRecordException {
    boolean plain =
        (syntax.quote() == 0 || row.indexOf(syntax.quote()) < 0)
            && (syntax.escape() == 0 || row.indexOf(syntax.escape()) < 0);
    return plain ? plain(row, syntax.separator()) : withQuotesOrEscapes(row, syntax);
  }

  private static CsvCells plain(String row, char separator) {
    List<String> cells = new ArrayList<>();
    int from = 0;
    for (int to = row.indexOf(separator); to >= 0; to = row.indexOf(separator, from)) {
      cells.add(row.substring(from, to).strip());
      from = to + 1;
    }
    cells.add(row.substring(from).strip());
    return new CsvCells(cells, NONE);
  }

  private static CsvCells withQuotesOrEscapes(String row, Syntax syntax)
      throws BrokenRecordException {
    List<String> cells = new ArrayList<>();
    BitSet quoted = new BitSet();
    Cell cell = new Cell();
    int state = Syntax.BEGIN;
    for (int i = 0; i < row.length(); i++) {
      char c = row.charAt(i);
      int next = syntax.after(state, c);
      boolean escaped = state >= Syntax.ESCAPED;
      if (next == Syntax.BROKEN) {
        throw new BrokenRecordException(TextRecords.STRAY_QUOTE);
      } else if (escaped) {
        cell.escaped(unescaped(c), c != NULL);
      } else if (next == Syntax.BEGIN && c == syntax.separator()) {
        add(cells, cell, quoted);
      } else if (next == Syntax.QUOTED && state == Syntax.BEGIN) {
        quoted.set(cells.size());
      } else if (next == Syntax.QUOTED || next == Syntax.BARE) {
        cell.text.append(c);
      }
      state = next;
    }
    add(cells, cell, quoted);
    return new CsvCells(cells, quoted);
  }

  private static void add(List<String> cells, Cell cell, BitSet quoted) {
    boolean enclosed = quoted.get(cells.size());
    quoted.set(cells.size(), enclosed || cell.literal);
    cells.add(enclosed ? cell.text.toString() : cell.stripped());
    cell.clear();
  }

  /** Collects the characters of one cell. Escaped spaces at its ends are kept. */
  private static final class Cell {
    private final StringBuilder text = new StringBuilder();
    private int firstEscaped = Integer.MAX_VALUE;
    private int lastEscaped;

    /**
     * Whether the cell has an escaped character. Such a cell is read as text, even if it matches a
     * text that stands for null.
     */
    private boolean literal;

    void escaped(String character, boolean isLiteral) {
      firstEscaped = Math.min(firstEscaped, text.length());
      text.append(character);
      lastEscaped = text.length();
      literal |= isLiteral;
    }

    String stripped() {
      int begin = 0;
      int end = text.length();
      while (begin < Math.min(end, firstEscaped) && Character.isWhitespace(text.charAt(begin))) {
        begin++;
      }
      while (end > Math.max(begin, lastEscaped) && Character.isWhitespace(text.charAt(end - 1))) {
        end--;
      }
      return text.substring(begin, end);
    }

    void clear() {
      text.setLength(0);
      firstEscaped = Integer.MAX_VALUE;
      lastEscaped = 0;
      literal = false;
    }
  }

  /**
   * Returns the text for an escaped character, following the conventions of databases. {@code \N}
   * is kept as it is, because it is a marker for null.
   */
  private static String unescaped(char escaped) {
    return switch (escaped) {
      case NULL -> "\\N";
      case 'n' -> "\n";
      case 'r' -> "\r";
      case 't' -> "\t";
      case 'b' -> "\b";
      case 'f' -> "\f";
      case 'v' -> "\u000B";
      case '0' -> "\0";
      case 'Z' -> "\u001A";
      default -> String.valueOf(escaped);
    };
  }

  /** Returns whether all cells are empty and none is quoted. */
  boolean isBlank() {
    if (!quoted.isEmpty()) {
      return false;
    }
    for (String text : texts) {
      if (!text.isEmpty()) {
        return false;
      }
    }
    return true;
  }
}
