package io.cairn.formats;

import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.datatype.jsr310.JavaTimeModule;
import io.cairn.api.Serializer;
import io.cairn.api.Serializers;
import io.cairn.api.TypedInput;
import io.cairn.api.files.CompressedFile;
import io.cairn.api.files.FileFormat;
import io.cairn.api.files.RecordFile;
import io.cairn.api.files.RecordWriter;
import io.cairn.api.files.WriteFormat;
import io.cairn.storage.blob.BlobInput;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.Charset;
import java.util.Locale;
import java.util.Optional;

/**
 * Tables of text, as people and their programs save them: one row a line, or several where a field
 * in quotes holds line ends.
 *
 * <pre>{@code
 * record Flight(LocalDateTime departure, int delayMinutes, String origin) {}
 *
 * FileSource.records(file, Csv.of(Flight.class)).build()
 * new TransactionalFileSink<>(directory, Csv.of(Flight.class))
 * }</pre>
 *
 * <p>A file that is read has a row of titles among its first ten that are not empty. A column is
 * known by the name of its component, whatever the case, spaces, dashes and underscores; the order
 * is open, others are left out, and one whose component is an {@code Optional} may be missing.
 * Fields are separated by semicolon, tab, bar or comma. The text is in UTF-8, with or without a
 * mark, or in UTF-16; other encodings are named by {@link #encoding}. Gzip and zstd may have packed
 * it. Empty rows are left out, and so are spaces around a cell. An empty cell is an empty string,
 * or null, and broken for a primitive. How values are written is said by {@link #spelling}.
 *
 * <p>Files that are written have titles and commas, and are in UTF-8. Immutable: each method
 * returns a format with one thing changed.
 *
 * @param <T> a row
 */
public final class Csv<T extends Record> implements FileFormat<T>, TypedInput<T> {

  /** Since 0.3.0 they are written by their settings, and tell null from an empty text. */
  private static final int VERSION = 2;

  private static final String[] NULLS_OF_PANDAS = {
    "", "NaN", "nan", "NaT", "NA", "N/A", "n/a", "<NA>", "#N/A", "None", "NULL", "null"
  };

  private final RecordMapping<T> mapping;
  private final CsvStyle style;
  private final JsonMapper nested;

  private Csv(RecordMapping<T> mapping, CsvStyle style, JsonMapper nested) {
    this.mapping = mapping;
    this.style = style;
    this.nested = nested;
  }

  /**
   * Rows of which each becomes a record. Lists, maps and records in it stand in their cells as
   * JSON.
   *
   * @throws IllegalArgumentException if a component is of a type that does not fit into a cell
   */
  public static <T extends Record> Csv<T> of(Class<T> type) {
    return of(Mappings.of(type));
  }

  static <T extends Record> Csv<T> of(RecordMapping<T> mapping) {
    JsonMapper nested = Mappers.build(JsonMapper.builder(), new JavaTimeModule());
    return new Csv<>(mapping.inColumns(true), CsvStyle.PLAIN, nested);
  }

  private Csv<T> with(CsvStyle other) {
    return new Csv<>(mapping, other, nested);
  }

  /** The title of a component's column, where it is another than its name. */
  public Csv<T> columnName(String component, String title) {
    return new Csv<>(mapping.columnName(component, title), style, nested);
  }

  /** Files have no titles: their columns are the components, in this order. */
  public Csv<T> withoutHeader() {
    return with(style.withoutHeader());
  }

  /** How values are written: null, numbers, days and times. */
  public Csv<T> spelling(Spelling spelling) {
    return new Csv<>(mapping.spelling(spelling), style, nested);
  }

  /** A comma stands before decimals, as in {@code 1.234,5}. */
  public Csv<T> decimalComma() {
    return spelling(mapping.spelling().decimalComma());
  }

  /** How files that are read are encoded, unless they have a byte-order mark. */
  public Csv<T> encoding(Charset charset) {
    return with(style.encoding(charset));
  }

  /** What separates fields, if it is not to be found out; commas in files that are written. */
  public Csv<T> separator(char separator) {
    return with(style.separator(separator));
  }

  /** Quotes are characters as any other. */
  public Csv<T> withoutQuotes() {
    return with(style.withoutQuotes());
  }

  /** After a backslash, a character means itself, and {@code \n} a line end. */
  public Csv<T> backslashes() {
    return with(style.withBackslashes());
  }

  /** As {@code COPY … WITH (FORMAT csv, HEADER)} of PostgreSQL writes. */
  public Csv<T> postgresql() {
    return spelling(mapping.spelling().nulls("").booleans("t", "f"));
  }

  /**
   * As {@code SELECT … INTO OUTFILE} and {@code mysqldump --tab} write: with backslashes, and
   * {@code \N} for null. They write no titles, and no quotes unless they are told to.
   */
  public Csv<T> mysql() {
    return with(style.withBackslashes())
        .spelling(mapping.spelling().nulls("\\N", "NULL").booleans("1", "0"));
  }

  /** As {@code DataFrame.to_csv} of pandas writes, and what it reads as missing. */
  public Csv<T> pandas() {
    return spelling(mapping.spelling().nulls(NULLS_OF_PANDAS).booleans("True", "False"));
  }

  /**
   * As Excel writes and opens it by a double click where people write like this. What it would take
   * for a formula, a number or a day, but is a text, stays one. An {@code Instant} is a time of the
   * zone that {@link Spelling#zone} has said before, else a text with an offset.
   */
  public Csv<T> excel(Locale locale) {
    Excel excel = new Excel(locale);
    return with(style.excel(excel)).spelling(excel.spelling(mapping.spelling()));
  }

  @Override
  public Optional<Serializer<T>> recordSerializer() {
    return Optional.of(Serializers.of(mapping.type()));
  }

  @Override
  public RecordFile<T> open(BlobInput bytes) throws IOException {
    return CompressedFile.open(bytes, this::openText);
  }

  private RecordFile<T> openText(BlobInput bytes) throws IOException {
    TextForm form = TextForm.of(bytes, style.encoding());
    CsvStyle reading = style.excel() != null ? style.separator('\0') : style;
    CsvLayout layout = CsvLayout.of(bytes, form, mapping, reading);
    if (layout == null) {
      layout = CsvLayout.empty(bytes.length());
    }
    return new CsvFile<>(
        bytes,
        form,
        mapping,
        layout,
        style.excel() != null,
        new JsonInput(nested, mapping.spelling()));
  }

  @Override
  public String extension() {
    return "csv";
  }

  @Override
  public int version() {
    return VERSION;
  }

  @Override
  public WriteFormat<T> ofVersion(int version) {
    return version >= VERSION ? this : new Earlier<>(this);
  }

  /** With commas, titles and points before decimals, whatever was said for reading. */
  private record Earlier<T extends Record>(Csv<T> csv) implements WriteFormat<T> {
    @Override
    public String extension() {
      return csv.extension();
    }

    @Override
    public RecordWriter<T> begin(OutputStream bytes) throws IOException {
      RecordMapping<T> plain = csv.mapping.spelling(Spelling.standard());
      return new CsvOutput<>(plain, CsvStyle.PLAIN, false, csv.nested, bytes);
    }
  }

  @Override
  public RecordWriter<T> begin(OutputStream bytes) throws IOException {
    boolean tellsNull = style.titled() && style.quotes();
    return new CsvOutput<>(mapping, style, tellsNull, nested, bytes);
  }

  /**
   * The former name of {@link #columnName}.
   *
   * @deprecated use {@link #columnName}
   */
  @Deprecated(since = "0.4.0")
  public Csv<T> title(String component, String title) {
    return columnName(component, title);
  }

  /**
   * The former name of {@link #withoutHeader}.
   *
   * @deprecated use {@link #withoutHeader}
   */
  @Deprecated(since = "0.4.0")
  public Csv<T> withoutTitles() {
    return withoutHeader();
  }
}
