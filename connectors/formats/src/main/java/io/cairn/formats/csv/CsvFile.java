package io.cairn.formats.csv;

import com.fasterxml.jackson.databind.json.JsonMapper;
import io.cairn.api.files.BrokenRecordException;
import io.cairn.api.files.RecordFile;
import io.cairn.api.files.RecordReader;
import io.cairn.formats.json.JsonInput;
import io.cairn.formats.mapping.OptionalType;
import io.cairn.formats.mapping.RecordMapping;
import io.cairn.formats.mapping.ScalarType;
import io.cairn.formats.mapping.SpellingRules;
import io.cairn.formats.mapping.ValueType;
import io.cairn.formats.text.RecordStart;
import io.cairn.formats.text.TextEncoding;
import io.cairn.formats.text.TextReader;
import io.cairn.formats.text.TextRecords;
import io.cairn.storage.blob.BlobInput;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;

/**
 * A CSV file that is open for reading. Its columns have been matched to the components of the job's
 * Java record.
 *
 * @param excel whether strings may be wrapped in formulas, as {@link Excel#guarded} writes them
 * @param nested parses the JSON in cells that hold a list, a map or a nested record
 */
public record CsvFile<T extends Record>(
    BlobInput bytes,
    TextEncoding form,
    RecordMapping<T> mapping,
    CsvLayout layout,
    boolean excel,
    JsonInput nested)
    implements RecordFile<T> {

  /**
   * Opens an uncompressed file, detects its encoding and its separator, and finds its header.
   *
   * @param mapper parses cells that hold JSON
   */
  public static <T extends Record> CsvFile<T> open(
      BlobInput bytes, RecordMapping<T> mapping, CsvStyle style, JsonMapper mapper)
      throws IOException {
    TextEncoding form = TextEncoding.of(bytes, style.encoding());
    boolean excel = style.excel() != null;
    CsvLayout layout = CsvLayout.of(bytes, form, mapping, excel ? style.separator('\0') : style);
    if (layout == null) {
      layout = CsvLayout.empty(bytes.length());
    }
    return new CsvFile<>(
        bytes, form, mapping, layout, excel, new JsonInput(mapper, mapping.spelling()));
  }

  @Override
  public long begin() {
    return layout.begin();
  }

  @Override
  public RecordReader<T> from(long offset) throws IOException {
    return at(RecordStart.atOrAfter(bytes, form, layout.syntax(), begin(), offset), 0);
  }

  @Override
  public RecordReader<T> at(long offset, long index) throws IOException {
    return new TextReader<>(new TextRecords(bytes, form, layout.syntax(), offset), this::record);
  }

  @Override
  public long lineOf(long offset) throws IOException {
    return TextReader.lineOf(bytes, form, offset);
  }

  private @Nullable T record(String text) throws BrokenRecordException {
    CsvCells cells = CsvCells.of(text, layout.syntax());
    int width = cells.texts().size();
    boolean marksNull = layout.marksNull() || mapping.spelling().isEmptyCellNull();
    if (cells.isBlank() && !(marksNull && width > 1 && width == layout.width())) {
      return null;
    }
    while (width > layout.width() && cells.texts().get(width - 1).isEmpty()) {
      width--;
    }
    if (width > layout.width()) {
      throw wrong(width);
    }
    @Nullable Object[] values = new @Nullable Object[layout.places().size()];
    for (int i = 0; i < values.length; i++) {
      int place = layout.places().get(i);
      ValueType type = mapping.record().components().get(i).type();
      if (place >= 0 && place < width) {
        values[i] = value(cells.texts().get(place), cells.quoted().get(place), marksNull, type);
      } else if (place >= 0 && !mayBeEmpty(type)) {
        throw wrong(width);
      } else {
        values[i] = place < 0 || marksNull ? null : value("", false, false, type);
      }
    }
    return mapping.make(values, layout.columnNames());
  }

  /**
   * Returns whether a row may end before a column of this type. Short rows are allowed because
   * spreadsheets omit trailing empty cells.
   */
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

  private @Nullable Object value(String cell, boolean quoted, boolean marksNull, ValueType wanted)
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
      SpellingRules spelling = mapping.spelling();
      // Null markers are the texts that stand for null, such as "NA". If the job has set its own
      // markers, an empty cell is null only if the empty string is one of them.
      boolean marked = !spelling.nullMarker().isEmpty() && !spelling.isEmptyCellNull();
      boolean none = quoted ? !marksNull && optional : marksNull || optional;
      return none && !marked ? null : cell;
    }
    if (quoted && mapping.spelling().isNull(cell)) {
      // Passing the cell as bytes keeps it from being taken for a null marker.
      return cell.getBytes(StandardCharsets.UTF_8);
    }
    return excel ? Excel.unguarded(cell) : cell;
  }
}
