package io.cairn.formats;

import io.cairn.api.files.BrokenRecordException;
import io.cairn.storage.blob.BlobInput;
import java.io.IOException;
import java.nio.charset.CharacterCodingException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Which column of a file is which component of a record.
 *
 * @param begin where the first row begins, after the titles
 * @param width how many columns there are
 * @param places for each component the column that holds it; -1: none
 * @param titles of the components' columns as the file has them, to speak of
 * @param tellsNull whether an empty cell without quotes is null, also where it is text
 */
record CsvLayout(
    Syntax syntax,
    long begin,
    int width,
    List<Integer> places,
    List<String> titles,
    boolean tellsNull) {

  /** Where several fit: a comma is often part of a number or a text. */
  static final char[] SEPARATORS = {';', '\t', '|', ','};

  /** People write something above their tables: what it is, and when it was made. */
  static final int ROWS_BEFORE_TITLES = 10;

  private static final int SHOWN_CHARACTERS = 60;

  /** That of a file in which nothing stands. */
  static CsvLayout empty(long length) {
    return new CsvLayout(Syntax.lines('\n'), length, 0, List.of(), List.of(), false);
  }

  /**
   * The first rows of a file, and what they should be.
   *
   * @param broken gets what is wrong with those that cannot be taken apart
   */
  private record Head(
      BlobInput bytes,
      TextForm form,
      RecordMapping<?> mapping,
      CsvStyle style,
      List<BrokenRecordException> broken) {}

  /** What a separator makes of a row. */
  private record Row(Syntax syntax, int fitting, long end, CsvCells cells, String shown) {}

  /**
   * Finds the titles, and with them the separator.
   *
   * @return null if there is not even a title
   * @throws IOException if there are none that fit; the message says what is missing
   */
  static @Nullable CsvLayout of(
      BlobInput bytes, TextForm form, RecordMapping<?> mapping, CsvStyle style) throws IOException {
    Head head = new Head(bytes, form, mapping, style, new ArrayList<>());
    Row best = null;
    for (char separator : style.separator() == 0 ? SEPARATORS : new char[] {style.separator()}) {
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
        && !head.broken.isEmpty()) { // It is not empty, so it must not be read as such.
      throw new IOException(head.broken.get(0).getMessage(), head.broken.get(0));
    }
    if (best == null) {
      return null;
    }
    return style.titled() ? titled(head, best) : untitled(head, best);
  }

  /** The row that has most titles; without titles the first one that is not empty. */
  private static @Nullable Row best(Head head, Syntax syntax) throws IOException {
    List<String> wanted = head.mapping.calledInFile();
    Row best = null;
    try (TextRecords records = new TextRecords(head.bytes, head.form, syntax, head.form.begin())) {
      int rows = 0;
      while (rows < ROWS_BEFORE_TITLES && !records.isAtEnd()) {
        String text;
        CsvCells cells;
        try {
          text = records.next();
          cells = CsvCells.of(text, syntax);
        } catch (BrokenRecordException e) {
          head.broken.add(e);
          rows++;
          continue; // no titles, whatever it is
        }
        if (text.isBlank() || (head.style.titled() && cells.isBlank())) {
          continue;
        }
        rows += head.style.titled() ? 1 : ROWS_BEFORE_TITLES;
        int fitting = cells.texts().size() == wanted.size() ? 1 : 0;
        if (head.style.titled()) {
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

  private static CsvLayout titled(Head head, Row row) throws IOException {
    RecordType record = head.mapping.record();
    if (row.fitting == 0) {
      List<String> wanted = new ArrayList<>();
      for (RecordType.Component component : record.components()) {
        if (!component.type().mayBeAbsent()) {
          wanted.add("'" + head.mapping.titleOf(component.name()) + "'");
        }
      }
      throw new IOException(
          "none of its first lines has the titles of columns, such as "
              + String.join(", ", wanted)
              + "; it begins with '"
              + row.shown
              + "'");
    }
    List<String> titles = row.cells.texts();
    int[] places;
    try {
      places = new ColumnNames(titles).placesOf(record, head.mapping.titles());
    } catch (UnfitValueException e) {
      throw new IOException("it" + e.getMessage(), e);
    }
    List<String> called = new ArrayList<>();
    for (int i = 0; i < places.length; i++) {
      called.add(places[i] < 0 ? record.names().get(i) : titles.get(places[i]));
    }
    return new CsvLayout(
        row.syntax,
        row.end,
        titles.size(),
        Arrays.stream(places).boxed().toList(),
        called,
        CsvOutput.tellsNull(row.cells));
  }

  private static CsvLayout untitled(Head head, Row row) throws IOException {
    List<String> names = head.mapping.record().names();
    if (row.fitting == 0) {
      throw new IOException(
          "its first line has not the "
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
