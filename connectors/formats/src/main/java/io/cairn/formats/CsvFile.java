package io.cairn.formats;

import io.cairn.api.files.BrokenRecordException;
import io.cairn.api.files.RecordFile;
import io.cairn.api.files.RecordReader;
import io.cairn.storage.blob.BlobInput;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;

/**
 * A CSV file that is open for reading, and whose columns have been matched to a record's
 * components.
 *
 * @param excel whether strings may be wrapped in formulas, as {@link Excel#guarded} writes them
 * @param nested parses cells that hold a list, a map or a record as JSON
 */
record CsvFile<T extends Record>(
    BlobInput bytes,
    TextForm form,
    RecordMapping<T> mapping,
    CsvLayout layout,
    boolean excel,
    JsonInput nested)
    implements RecordFile<T> {

  @Override
  public long begin() {
    return layout.begin();
  }

  @Override
  public RecordReader<T> from(long octet) throws IOException {
    return at(RecordStart.atOrAfter(bytes, form, layout.syntax(), begin(), octet), 0);
  }

  @Override
  public RecordReader<T> at(long octet, long index) throws IOException {
    return new TextReader<>(new TextRecords(bytes, form, layout.syntax(), octet), this::record);
  }

  @Override
  public long lineOf(long octet) throws IOException {
    return TextReader.lineOf(bytes, form, octet);
  }

  private @Nullable T record(String text) throws BrokenRecordException {
    CsvCells cells = CsvCells.of(text, layout.syntax());
    int width = cells.texts().size();
    boolean tellsNull = layout.tellsNull() || mapping.spelling().isNothingNull();
    if (cells.isBlank() && !(tellsNull && width > 1 && width == layout.width())) {
      return null;
    }
    while (width > layout.width() && cells.texts().get(width - 1).isEmpty()) {
      width--;
    }
    if (width > layout.width()) {
      throw wrong(width);
    }
    @Nullable Object[] parts = new @Nullable Object[layout.places().size()];
    for (int i = 0; i < parts.length; i++) {
      int place = layout.places().get(i);
      ValueType type = mapping.record().components().get(i).type();
      if (place >= 0 && place < width) {
        parts[i] = value(cells.texts().get(place), cells.quoted().get(place), tellsNull, type);
      } else if (place >= 0 && !mayBeEmpty(type)) {
        throw wrong(width);
      } else {
        parts[i] = place < 0 || tellsNull ? null : value("", false, false, type);
      }
    }
    return mapping.make(parts, layout.titles());
  }

  /** Returns whether a row may end before this column. Spreadsheets omit trailing empty cells. */
  private static boolean mayBeEmpty(ValueType type) {
    return !(type instanceof ScalarType scalar && scalar.type().isPrimitive());
  }

  private BrokenRecordException wrong(int width) {
    return new BrokenRecordException(
        "it has "
            + width
            + (width == 1 ? " column" : " columns")
            + " instead of "
            + layout.width());
  }

  private @Nullable Object value(String cell, boolean quoted, boolean tellsNull, ValueType wanted)
      throws BrokenRecordException {
    boolean optional = wanted instanceof OptionalType;
    ValueType type = wanted instanceof OptionalType one ? one.value() : wanted;
    if (!(type instanceof ScalarType scalar)) {
      boolean none = cell.isEmpty() || (!quoted && mapping.spelling().isNull(cell));
      return none ? null : nested.parse(json -> json.createParser(cell), type);
    }
    if (!scalar.isText()) {
      return cell;
    }
    if (cell.isEmpty()) {
      Spelling spelling = mapping.spelling();
      // If the job has named its null markers, an empty cell is null only if it is one of them.
      boolean marked = !spelling.written().isEmpty() && !spelling.isNothingNull();
      boolean none = quoted ? !tellsNull && optional : tellsNull || optional;
      return none && !marked ? null : cell;
    }
    if (quoted && mapping.spelling().isNull(cell)) {
      // Passing the cell as bytes keeps it from being taken for a null marker.
      return cell.getBytes(StandardCharsets.UTF_8);
    }
    return excel ? Excel.unguarded(cell) : cell;
  }
}
