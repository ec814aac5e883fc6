package io.cairn.cli.terminal;

import java.io.PrintWriter;
import java.util.List;

/**
 * A group of lines that is redrawn in place at the bottom of a terminal. Only one thread may use an
 * instance.
 */
public final class LiveBlock {
  private static final String CLEAR_LINE = Sequence.of("2K");
  private static final String CLEAR_REST = Sequence.of("J");

  private final PrintWriter out;
  private final int maxLines;
  private final int columns;
  private int drawn;

  /**
   * Creates an instance without drawing anything.
   *
   * @param look the size of the terminal; one row stays free for the cursor
   */
  public LiveBlock(PrintWriter out, Look look) {
    this.out = out;
    this.maxLines = look.rows() - 1;
    this.columns = look.columns();
  }

  /** Replaces the lines that were drawn before with these lines. Long lines are wrapped. */
  public void draw(List<String> lines) {
    StringBuilder text = new StringBuilder();
    if (drawn > 0) {
      text.append(Sequence.of(drawn + "A")).append(Sequence.of("G"));
    }
    // Break even long words here. If the terminal wrapped a word itself, this class would miscount
    // the rows that it has to redraw.
    List<String> shown =
        lines.stream()
            .flatMap(line -> LineWrap.of(line, columns).stream())
            .flatMap(line -> Words.wrap(line, columns).stream())
            .limit(maxLines)
            .toList();
    for (String line : shown) {
      // Clear the row before writing to it. After text that fills a whole row, the cursor stays on
      // the last character, so clearing afterwards would erase that character.
      text.append(CLEAR_LINE).append(line).append('\n');
    }
    text.append(CLEAR_REST);
    drawn = shown.size();
    out.print(text);
    out.flush();
  }
}
