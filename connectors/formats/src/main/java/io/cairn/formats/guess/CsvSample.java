package io.cairn.formats.guess;

import io.cairn.api.files.BrokenRecordException;
import io.cairn.formats.csv.CsvCells;
import io.cairn.formats.csv.CsvLayout;
import io.cairn.formats.csv.CsvStyle;
import io.cairn.formats.mapping.ScalarType;
import io.cairn.formats.mapping.SpellingAdvice;
import io.cairn.formats.mapping.SpellingRules;
import io.cairn.formats.text.Syntax;
import io.cairn.formats.text.TextEncoding;
import io.cairn.formats.text.TextRecords;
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
 * The first rows of a CSV file, with a guess at the file's separator and header. It is used to
 * preview a file for which no Java record class has been written yet. The rows are split by the
 * same code that jobs use.
 *
 * <p>A job finds the header by looking for the component names of its record class. No such names
 * are available here. So the header is taken to be the first row that is as wide as the table and
 * does not look like data.
 *
 * @param rows the non-empty rows
 * @param header the index of the header in {@code rows}, or {@link #NONE} if there is no header
 */
public record CsvSample(char separator, List<Line> rows, int header) {
  /** The number of rows from which the types are guessed. */
  public static final int ROWS = 1_000;

  private static final int NONE = -1;

  /**
   * The file is sampled once for each possible separator. Sampling stops after this many unparsable
   * rows, because the separator is then probably the wrong one.
   */
  private static final int MAX_BROKEN = 20;

  /**
   * One row of the sample.
   *
   * @param begin the offset of the row's first byte
   * @param afterGap whether an empty row precedes this row
   */
  record Line(List<String> cells, long begin, boolean afterGap) {
    /** Returns the number of cells, not counting empty cells at the end. */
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

  /** Tries each separator, and returns the sample in which the rows look most like a table. */
  static CsvSample of(BlobInput bytes, TextEncoding form) throws IOException {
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
    // On a tie, the first separator wins, as it does when a job reads the file.
    return samples.stream()
        .max(
            Comparator.comparingInt(CsvSample::rank)
                .thenComparingLong(CsvSample::fullRows)
                .thenComparingLong(CsvSample::values)
                .thenComparingInt(sample -> sample.hasHeader() ? sample.first().filled() : 0))
        .orElseThrow(() -> new IOException("it is empty"));
  }

  /**
   * Returns 2 for a table of several columns, 1 for a single column, and 0 for rows that form no
   * table.
   */
  private int rank() {
    if (first().cells.size() == 1) {
      return 1;
    }
    long alike =
        data().stream().filter(row -> row.cells.size() > 1).count() + (hasHeader() ? 1 : 0);
    return 2 * alike > rows.size() - Math.max(0, header) && (alike > 1 || header <= 0) ? 2 : 0;
  }

  /** Returns how many rows are as wide as the first row, including the first row itself. */
  private long fullRows() {
    Line first = first();
    return data().stream()
            .filter(row -> row.cells.size() == first.cells.size() || row.filled() == first.filled())
            .count()
        + (hasHeader() ? 1 : 0);
  }

  /** Returns how many numbers and times the first data row contains. */
  private long values() {
    return data().stream()
        .limit(1)
        .flatMap(row -> row.cells.stream())
        .filter(CsvSample::isValue)
        .count();
  }

  boolean hasHeader() {
    return header != NONE;
  }

  /** Returns the header, or the first row if there is no header. */
  Line first() {
    return rows.get(Math.max(0, header));
  }

  /** Returns the rows below the header that are not wider than the header. */
  List<Line> data() {
    int width = first().cells.size();
    return rows.stream().skip(header + 1L).filter(row -> row.filled() <= width).toList();
  }

  private static List<Line> rows(
      BlobInput bytes, TextEncoding form, char separator, List<BrokenRecordException> broken)
      throws IOException {
    Syntax syntax = CsvStyle.PLAIN.syntax(separator, form.lineEnd());
    List<Line> rows = new ArrayList<>();
    int most = broken.size() + MAX_BROKEN;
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
          // An encoding error in the first rows makes the whole file unreadable, but a later one
          // affects only its own row. The caller recognizes an encoding error by the exception's
          // cause. So for a later row, the exception is copied without its cause.
          boolean early = rows.size() < CsvLayout.ROWS_BEFORE_HEADER;
          broken.add(early ? e : new BrokenRecordException(String.valueOf(e.getMessage())));
        }
      }
    }
    return rows;
  }

  private static int headerOf(List<Line> rows) {
    int width = widthOf(rows);
    int searched = Math.min(rows.size(), CsvLayout.ROWS_BEFORE_HEADER);
    int first = NONE;
    for (int i = 0; i < searched; i++) {
      Line row = rows.get(i);
      long named = row.cells.stream().filter(cell -> !cell.isEmpty()).count();
      if (row.cells.size() < width || (2 * named <= width && !isIndexed(row, width))) {
        continue;
      }
      // A caption above the table, such as "Author,Ann", may be as wide as the table and look like
      // a header. So a later candidate wins if it follows an empty row.
      if (first != NONE && row.afterGap && namesValues(rows, i)) {
        return i;
      }
      first = first == NONE ? i : first;
    }
    return first != NONE && (namesValues(rows, first) || areNames(rows.get(first))) ? first : NONE;
  }

  /**
   * Returns whether the table has two columns and this row's first cell is empty. Pandas writes
   * such a header, because its index column has no name.
   */
  private static boolean isIndexed(Line row, int width) {
    return width == 2 && row.cell(0).isEmpty();
  }

  /**
   * Returns the width of the table. Only the rows with the most common number of cells are
   * considered. The result is the highest {@link Line#filled} count among those rows.
   */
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

  /**
   * Returns whether all cells of a row are distinct, and no cell is empty or holds a number or a
   * time.
   */
  private static boolean areNames(Line row) {
    List<String> cells = row.cells.subList(0, row.filled());
    return new HashSet<>(cells).size() == cells.size()
        && cells.stream().noneMatch(cell -> cell.isEmpty() || isValue(cell));
  }

  /**
   * Returns whether a row looks like a header, which requires two things. At least one of its cells
   * must be text above a column of numbers or times. And none of its cells may be a number or a
   * time, except for years.
   */
  private static boolean namesValues(List<Line> rows, int index) {
    Line row = rows.get(index);
    List<Line> below = rows.subList(index + 1, Math.min(rows.size(), index + 1 + MAX_BROKEN));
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
              && !SpellingAdvice.isNullMark(cell)
              && 2 * values.stream().filter(CsvSample::isValue).count() > values.size();
    }
    return found;
  }

  /** Returns whether a cell is a number, a time or a UUID, in any notation. */
  private static boolean isValue(String cell) {
    if (cell.matches("[-+]?\\d[\\d.,:/ -]*")) {
      return true;
    }
    TextColumn column = TextColumn.ofTable(SpellingRules.STANDARD);
    column.add(cell);
    return !column.type().isText() && column.type().kind() != ScalarType.Kind.BOOLEAN;
  }
}
