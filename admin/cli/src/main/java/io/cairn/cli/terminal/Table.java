package io.cairn.cli.terminal;

import io.cairn.process.text.VisibleText;
import java.text.Bidi;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;

/**
 * A table of text in which each column is as wide as its widest cell. A column whose heading begins
 * with {@code +} is shown only with {@code -o wide}.
 *
 * <p>No cell is ever cut off. If the table is too wide for the terminal, the gaps between the
 * columns shrink first. If that is not enough, some columns are taken out, and their cells are
 * printed below each row as {@code heading: value}. A pipe always gets one line for each row.
 */
public final class Table {
  /** The width, in columns, that is assumed if the terminal's width is not known. */
  public static final int WIDTH = 80;

  private static final String WIDE_ONLY = "+";
  private static final int GAP = 2;
  private static final int NARROW_GAP = 1;
  private static final String BELOW_ROW = "    ";

  /**
   * When columns must be taken out of a table, those that are wider than this are taken out first.
   */
  private static final int LONG_COLUMN = 32;

  private final List<String> headings;
  private final List<List<String>> rows = new ArrayList<>();

  /** Creates a table with these column headings and no rows. */
  public Table(String... headings) {
    this.headings = List.of(headings);
  }

  /** Adds a row, which must have a cell for each column. */
  public Table row(Object... cells) {
    List<String> row = new ArrayList<>();
    for (Object cell : cells) {
      row.add(VisibleText.of(String.valueOf(cell)));
    }
    rows.add(List.copyOf(row));
    return this;
  }

  /** Returns whether the table can be printed with all its columns side by side. */
  public boolean fits(Look look) {
    return !look.wraps() || width(visibleColumns(look), widths(), NARROW_GAP) <= look.columns();
  }

  /**
   * Returns the table's lines, without trailing spaces. Cells that name a state, such as RUNNING,
   * are coloured.
   */
  public List<String> lines(Look look) {
    int[] widths = widths();
    List<Integer> inRow = visibleColumns(look);
    List<Integer> belowRow = new ArrayList<>();
    int room = look.wraps() ? look.columns() : Integer.MAX_VALUE;
    while (inRow.size() > 1 && width(inRow, widths, NARROW_GAP) > room) {
      List<Integer> movable = inRow.subList(1, inRow.size());
      Integer widest = Collections.max(movable, Comparator.comparingInt(i -> widths[i]));
      Integer moved = widths[widest] > LONG_COLUMN ? widest : movable.get(movable.size() - 1);
      inRow.remove(moved);
      belowRow.add(moved);
    }
    Collections.sort(belowRow);
    int gap = width(inRow, widths, GAP) <= room ? GAP : NARROW_GAP;
    List<String> titles = headings.stream().map(Table::withoutMark).toList();
    List<String> lines = new ArrayList<>(look.wrap(line(titles, inRow, widths, gap, look)));
    for (List<String> row : rows) {
      lines.addAll(look.wrap(line(row, inRow, widths, gap, look)));
      List<String> below = new ArrayList<>();
      for (int i : belowRow) {
        String title = titles.get(i).toLowerCase(Locale.ROOT);
        if (!row.get(i).isEmpty()) {
          below.add((title.isEmpty() ? "" : title + ": ") + look.state(row.get(i)));
        }
      }
      if (!below.isEmpty()) {
        lines.addAll(look.wrap(BELOW_ROW + String.join("; ", below)));
      }
    }
    return lines;
  }

  private static String line(
      List<String> cells, List<Integer> columns, int[] widths, int gap, Look look) {
    StringBuilder line = new StringBuilder();
    for (int i : columns) {
      String cell = cells.get(i);
      line.append(look.state(cell));
      line.append(Bidi.requiresBidi(cell.toCharArray(), 0, cell.length()) ? Sequence.EDGE : "");
      line.append(" ".repeat(widths[i] - Columns.of(cell) + gap));
    }
    return line.toString().stripTrailing();
  }

  private int[] widths() {
    int[] widths = new int[headings.size()];
    for (int i = 0; i < widths.length; i++) {
      widths[i] = Columns.of(withoutMark(headings.get(i)));
      for (List<String> row : rows) {
        widths[i] = Math.max(widths[i], Columns.of(row.get(i)));
      }
    }
    return widths;
  }

  private static int width(List<Integer> columns, int[] widths, int gap) {
    return columns.stream().mapToInt(i -> widths[i] + gap).sum() - gap;
  }

  private List<Integer> visibleColumns(Look look) {
    List<Integer> visible = new ArrayList<>();
    for (int i = 0; i < headings.size(); i++) {
      if (look.wide() || !headings.get(i).startsWith(WIDE_ONLY)) {
        visible.add(i);
      }
    }
    return visible;
  }

  private static String withoutMark(String heading) {
    return heading.startsWith(WIDE_ONLY) ? heading.substring(WIDE_ONLY.length()) : heading;
  }
}
