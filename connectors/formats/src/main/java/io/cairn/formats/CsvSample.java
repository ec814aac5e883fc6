package io.cairn.formats;

import io.cairn.api.files.BrokenRecordException;
import io.cairn.storage.blob.BlobInput;
import java.io.IOException;
import java.nio.charset.CharacterCodingException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * The first rows of a table of which nothing is known, with a guess at its separator and header.
 * The rows are split by the code that jobs use. A job knows the header by the names of its record;
 * here it is the first row that is as wide as the table and does not look like data.
 *
 * @param rows that are not empty
 * @param header the index of the header among them; {@link #NONE} without one
 */
record CsvSample(char separator, List<Line> rows, int header) {
  /** From so many rows the types are told. */
  static final int ROWS = 1_000;

  private static final int NONE = -1;

  /** A separator that breaks so many rows is not the table's. */
  private static final int MOST_BROKEN = 20;

  /**
   * A row.
   *
   * @param begin its first byte
   * @param afterGap whether an empty row stands before it
   */
  record Line(List<String> cells, long begin, boolean afterGap) {
    /** Its width without the empty cells at its end. */
    int filled() {
      int width = cells.size();
      while (width > 0 && cells.get(width - 1).isEmpty()) {
        width--;
      }
      return width;
    }

    String cell(int column) {
      return column < cells.size() ? cells.get(column) : "";
    }
  }

  /** Tries each separator, and takes the one under which most rows form a table. */
  static CsvSample of(BlobInput bytes, TextForm form) throws IOException {
    List<CsvSample> samples = new ArrayList<>();
    List<BrokenRecordException> broken = new ArrayList<>();
    for (char separator : CsvLayout.SEPARATORS) {
      List<Line> rows = rows(bytes, form, separator, broken);
      if (!rows.isEmpty()) {
        samples.add(new CsvSample(separator, rows, headerOf(rows)));
      }
    }
    for (BrokenRecordException one : broken) {
      if (samples.isEmpty() || one.getCause() instanceof CharacterCodingException) {
        throw new IOException(one.getMessage(), one);
      }
    }
    // Of equals the first is taken, as the reader does.
    return samples.stream()
        .max(
            Comparator.comparingInt(CsvSample::rank)
                .thenComparingLong(CsvSample::fullRows)
                .thenComparingLong(CsvSample::values)
                .thenComparingInt(sample -> sample.isTitled() ? sample.first().filled() : 0))
        .orElseThrow(() -> new IOException("it is empty"));
  }

  /** A table of several columns is best, then a single column, then rows that form no table. */
  private int rank() {
    if (first().cells.size() == 1) {
      return 1;
    }
    long alike = data().stream().filter(row -> row.cells.size() > 1).count() + (isTitled() ? 1 : 0);
    return 2 * alike > rows.size() - Math.max(0, header) && (alike > 1 || header <= 0) ? 2 : 0;
  }

  /** How many rows are as wide as the first one, which is among them. */
  private long fullRows() {
    Line first = first();
    return data().stream()
            .filter(row -> row.cells.size() == first.cells.size() || row.filled() == first.filled())
            .count()
        + (isTitled() ? 1 : 0);
  }

  /** How many numbers and times the first row of data has. */
  private long values() {
    return data().stream()
        .limit(1)
        .flatMap(row -> row.cells.stream())
        .filter(CsvSample::isValue)
        .count();
  }

  boolean isTitled() {
    return header != NONE;
  }

  /** The header, or the first row of a table without one. */
  Line first() {
    return rows.get(Math.max(0, header));
  }

  /** The rows below the header that are not too wide for it. */
  List<Line> data() {
    int width = first().cells.size();
    return rows.stream().skip(header + 1L).filter(row -> row.filled() <= width).toList();
  }

  private static List<Line> rows(
      BlobInput bytes, TextForm form, char separator, List<BrokenRecordException> broken)
      throws IOException {
    Syntax syntax = CsvStyle.PLAIN.syntax(separator, form.lineEnd());
    List<Line> rows = new ArrayList<>();
    int most = broken.size() + MOST_BROKEN;
    boolean gap = false;
    try (TextRecords records = new TextRecords(bytes, form, syntax, form.begin())) {
      while (rows.size() < ROWS && broken.size() < most && !records.isAtEnd()) {
        long begin = records.position();
        try {
          Line row = new Line(CsvCells.of(records.next(), syntax).texts(), begin, gap);
          gap = row.filled() == 0;
          if (!gap) {
            rows.add(row);
          }
        } catch (BrokenRecordException e) {
          // A later line in another encoding is one broken row, not a file that cannot be read.
          boolean early = rows.size() < CsvLayout.ROWS_BEFORE_TITLES;
          broken.add(early ? e : new BrokenRecordException(String.valueOf(e.getMessage())));
        }
      }
    }
    return rows;
  }

  private static int headerOf(List<Line> rows) {
    int width = widthOf(rows);
    int searched = Math.min(rows.size(), CsvLayout.ROWS_BEFORE_TITLES);
    int first = NONE;
    for (int i = 0; i < searched; i++) {
      Line row = rows.get(i);
      long named = row.cells.stream().filter(cell -> !cell.isEmpty()).count();
      if (row.cells.size() < width || (2 * named <= width && !isIndexed(row, width))) {
        continue;
      }
      // What stands above an empty row may be as wide as the table, such as "Author,Ann".
      if (first != NONE && row.afterGap && namesValues(rows, i)) {
        return i;
      }
      first = first == NONE ? i : first;
    }
    return first != NONE && (namesValues(rows, first) || areNames(rows.get(first))) ? first : NONE;
  }

  /** Whether only its first column has no name, as the index that pandas writes. */
  private static boolean isIndexed(Line row, int width) {
    return width == 2 && row.cell(0).isEmpty();
  }

  /** How many columns the rows of the most common length fill. */
  private static int widthOf(List<Line> rows) {
    Map<Integer, List<Line>> byLength =
        rows.stream()
            .collect(
                Collectors.groupingBy(
                    row -> row.cells.size(),
                    () -> new TreeMap<>(Comparator.<Integer>reverseOrder()),
                    Collectors.toList()));
    return byLength.values().stream()
        .max(Comparator.comparingInt(List::size))
        .orElseThrow()
        .stream()
        .mapToInt(Line::filled)
        .max()
        .orElse(0);
  }

  /** Whether all its cells are different texts. */
  private static boolean areNames(Line row) {
    List<String> cells = row.cells.subList(0, row.filled());
    return new HashSet<>(cells).size() == cells.size()
        && cells.stream().noneMatch(cell -> cell.isEmpty() || isValue(cell));
  }

  /** Whether it has a text above a column of numbers or times, and no other value than years. */
  private static boolean namesValues(List<Line> rows, int index) {
    Line row = rows.get(index);
    List<Line> below = rows.subList(index + 1, Math.min(rows.size(), index + 1 + MOST_BROKEN));
    boolean found = false;
    for (int i = 0; i < row.filled(); i++) {
      int column = i;
      String cell = row.cell(column);
      if (isValue(cell) && !cell.matches("(19|20)\\d\\d")) {
        return false;
      }
      List<String> values =
          below.stream().map(one -> one.cell(column)).filter(one -> !one.isEmpty()).toList();
      found |=
          !cell.isEmpty()
              && !isValue(cell)
              && !WayOut.isNullMark(cell)
              && 2 * values.stream().filter(CsvSample::isValue).count() > values.size();
    }
    return found;
  }

  /** Whether it is a number, a time or an id in any spelling. */
  private static boolean isValue(String cell) {
    if (cell.matches("[-+]?\\d[\\d.,:/ -]*")) {
      return true;
    }
    TextColumn column = TextColumn.ofTable(Spelling.standard());
    column.add(cell);
    return !column.type().isText() && column.type().kind() != ScalarType.Kind.BOOLEAN;
  }
}
