package io.cairn.formats.csv;

import io.cairn.api.files.BrokenRecordException;
import io.cairn.formats.mapping.ColumnNames;
import io.cairn.formats.mapping.RecordMapping;
import io.cairn.formats.mapping.RecordType;
import io.cairn.formats.mapping.UnfitValueException;
import io.cairn.formats.text.Syntax;
import io.cairn.formats.text.TextEncoding;
import io.cairn.formats.text.TextRecords;
import io.cairn.storage.blob.BlobInput;
import java.io.IOException;
import java.nio.charset.CharacterCodingException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Describes which column of a CSV file holds which component of the job's Java record.
 *
 * @param begin the byte offset of the first row after the header
 * @param width the number of columns
 * @param places the index of each component's column, or -1 if the component has none
 * @param columnNames the name of each component's column as the file spells it, for error messages
 * @param marksNull whether an unquoted empty cell is null even in a column of strings
 */
public record CsvLayout(
    Syntax syntax,
    long begin,
    int width,
    List<Integer> places,
    List<String> columnNames,
    boolean marksNull) {

  /**
   * The separators that are tried, in order of preference. The comma comes last, because it often
   * occurs in numbers and text.
   */
  public static final List<Character> SEPARATORS = List.of(';', '\t', '|', ',');

  /**
   * The number of rows that are searched for the header. People often put a caption or a date above
   * a table.
   */
  public static final int ROWS_BEFORE_HEADER = 10;

  private static final int SHOWN_CHARACTERS = 60;

  /** Returns the layout of a file that has no rows. */
  static CsvLayout empty(long length) {
    return new CsvLayout(Syntax.lines('\n'), length, 0, List.of(), List.of(), false);
  }

  /**
   * The inputs of the search for the header.
   *
   * @param broken collects the errors of rows that cannot be split into cells
   */
  private record Head(
      BlobInput bytes,
      TextEncoding form,
      RecordMapping<?> mapping,
      CsvStyle style,
      List<BrokenRecordException> broken) {}

  /** A candidate for the header: one row, split with one separator. */
  private record Row(Syntax syntax, int fitting, long end, CsvCells cells, String shown) {}

  /**
   * Finds the header and the separator of a file.
   *
   * @return the layout, or null if the file has no rows at all
   * @throws IOException if no row matches the record; the message says what is missing
   */
  static @Nullable CsvLayout of(
      BlobInput bytes, TextEncoding form, RecordMapping<?> mapping, CsvStyle style)
      throws IOException {
    Head head = new Head(bytes, form, mapping, style, new ArrayList<>());
    Row best = null;
    for (char separator : style.separator() == 0 ? SEPARATORS : List.of(style.separator())) {
      Row row = best(head, style.syntax(separator, form.lineEnd()));
      best = best == null || (row != null && row.fitting > best.fitting) ? row : best;
    }
    for (BrokenRecordException one : head.broken) {
      if (one.getCause() instanceof CharacterCodingException
          && (best == null || best.fitting == 0)) {
        throw new IOException(one.getMessage(), one);
      }
    }
    if (best == null
        // The file has only broken rows. It must not be read as an empty file.
        && !head.broken.isEmpty()) {
      throw new IOException(head.broken.get(0).getMessage(), head.broken.get(0));
    }
    if (best == null) {
      return null;
    }
    return style.hasHeader() ? withHeader(head, best) : withoutHeader(head, best);
  }

  /**
   * Returns the best candidate for the header, which is the row that contains the largest number of
   * expected column names. For a file without a header, returns the first non-empty row. Returns
   * null if there is no such row.
   */
  private static @Nullable Row best(Head head, Syntax syntax) throws IOException {
    List<String> wanted = head.mapping.fileNames();
    Row best = null;
    try (TextRecords records = new TextRecords(head.bytes, head.form, syntax, head.form.begin())) {
      int rows = 0;
      while (rows < ROWS_BEFORE_HEADER && !records.isAtEnd()) {
        String text;
        CsvCells cells;
        try {
          text = records.next();
          cells = CsvCells.of(text, syntax);
        } catch (BrokenRecordException e) {
          head.broken.add(e);
          rows++;
          continue; // A broken row cannot be the header.
        }
        if (text.isBlank() || (head.style.hasHeader() && cells.isBlank())) {
          continue;
        }
        rows += head.style.hasHeader() ? 1 : ROWS_BEFORE_HEADER;
        int fitting = cells.texts().size() == wanted.size() ? 1 : 0;
        if (head.style.hasHeader()) {
          ColumnNames names = new ColumnNames(cells.texts());
          fitting =
              (int) wanted.stream().filter(one -> names.find(one) != ColumnNames.NONE).count();
        }
        if (best == null || fitting > best.fitting) {
          best = new Row(syntax, fitting, records.position(), cells, shown(text));
        }
      }
    }
    return best;
  }

  private static CsvLayout withHeader(Head head, Row row) throws IOException {
    RecordType record = head.mapping.record();
    if (row.fitting == 0) {
      List<String> wanted = new ArrayList<>();
      for (RecordType.Component component : record.components()) {
        if (!component.type().mayBeAbsent()) {
          wanted.add("'" + head.mapping.columnOf(component.name()) + "'");
        }
      }
      throw new IOException(
          "none of its first lines is a header with column names such as "
              + String.join(", ", wanted)
              + "; it begins with '"
              + row.shown
              + "'");
    }
    List<String> columnNames = row.cells.texts();
    int[] places;
    try {
      places = new ColumnNames(columnNames).placesOf(record, head.mapping.columnNames());
    } catch (UnfitValueException e) {
      throw new IOException("it" + e.getMessage(), e);
    }
    List<String> fileNames = new ArrayList<>();
    for (int i = 0; i < places.length; i++) {
      fileNames.add(places[i] < 0 ? record.names().get(i) : columnNames.get(places[i]));
    }
    return new CsvLayout(
        row.syntax,
        row.end,
        columnNames.size(),
        Arrays.stream(places).boxed().toList(),
        fileNames,
        CsvOutput.marksNull(row.cells));
  }

  private static CsvLayout withoutHeader(Head head, Row row) throws IOException {
    List<String> names = head.mapping.record().names();
    if (row.fitting == 0) {
      throw new IOException(
          "its first line does not have the "
              + names.size()
              + " columns of "
              + head.mapping.type().getSimpleName()
              + ": '"
              + row.shown
              + "'");
    }
    List<Integer> places = IntStream.range(0, names.size()).boxed().toList();
    return new CsvLayout(row.syntax, head.form.begin(), names.size(), places, names, false);
  }

  private static String shown(String line) {
    String visible = line.replaceAll("\\p{Cntrl}", " ").strip();
    return visible.length() <= SHOWN_CHARACTERS
        ? visible
        : visible.substring(0, SHOWN_CHARACTERS) + "…";
  }
}
