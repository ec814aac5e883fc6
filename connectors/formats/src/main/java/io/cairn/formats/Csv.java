package io.cairn.formats;

import com.fasterxml.jackson.databind.json.JsonMapper;
import io.cairn.api.Serializer;
import io.cairn.api.Serializers;
import io.cairn.api.TypedInput;
import io.cairn.api.files.CompressedFile;
import io.cairn.api.files.FileFormat;
import io.cairn.api.files.RecordFile;
import io.cairn.api.files.RecordWriter;
import io.cairn.api.files.WriteFormat;
import io.cairn.formats.csv.CsvFile;
import io.cairn.formats.csv.CsvOutput;
import io.cairn.formats.csv.CsvStyle;
import io.cairn.formats.csv.Excel;
import io.cairn.formats.json.JacksonMappers;
import io.cairn.formats.mapping.RecordMapping;
import io.cairn.formats.mapping.SpellingRules;
import io.cairn.storage.blob.BlobInput;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.Charset;
import java.util.Locale;
import java.util.Optional;

/**
 * Reads and writes CSV files, including those that spreadsheets and databases export. A row is one
 * line, or several lines if a quoted field contains line breaks.
 *
 * <pre>{@code
 * record Flight(LocalDateTime departure, int delayMinutes, String origin) {}
 *
 * FileSource.records(file, Csv.of(Flight.class)).build()
 * new TransactionalFileSink<>(directory, Csv.of(Flight.class))
 * }</pre>
 *
 * <p>When a file is read, its header must be among its first ten non-empty rows. Columns are
 * matched to the record's components by name, ignoring case, spaces, dashes and underscores. Their
 * order does not matter, and other columns are skipped. A column may be missing if its component is
 * an {@code Optional}.
 *
 * <p>The reader detects whether semicolons, tabs, vertical bars or commas separate the fields. A
 * byte-order mark or {@link #encoding} decides the encoding, which is otherwise UTF-8. A file may
 * be compressed with gzip or zstd.
 *
 * <p>Empty rows are skipped, and spaces around a cell are removed. An empty cell is read as an
 * empty string for a {@code String}, and as null for other types. For a primitive, an empty cell
 * makes the record broken. Use {@link #spelling} to describe how numbers, dates and null are
 * written.
 *
 * <p>By default, written files have a header, are separated by commas and are encoded in UTF-8.
 * This class is immutable: each method that changes a setting returns a copy.
 *
 * @param <T> the record type of a row
 */
public final class Csv<T extends Record> implements FileFormat<T>, TypedInput<T> {

  /**
   * The version of the layout in which files are written. Version 2 was introduced in release
   * 0.3.0. In version 2, the settings of this class apply to writing as well as to reading, and
   * null is distinguished from an empty string.
   */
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
   * Returns the format for records of the given class. A list, a map or a nested record is stored
   * in its cell as JSON.
   *
   * @throws IllegalArgumentException if a component has a type that a cell cannot hold
   */
  public static <T extends Record> Csv<T> of(Class<T> type) {
    return new Csv<>(Mappings.of(type).inColumns(true), CsvStyle.PLAIN, JacksonMappers.json());
  }

  private Spelling spelling() {
    return new Spelling(mapping.spelling());
  }

  private Csv<T> with(CsvStyle other) {
    return new Csv<>(mapping, other, nested);
  }

  /** Returns a copy in which the given component is read from and written to the given column. */
  public Csv<T> columnName(String component, String columnName) {
    return new Csv<>(mapping.columnName(component, columnName), style, nested);
  }

  /**
   * Returns a copy for files without a header. Their columns are the record's components, in order.
   */
  public Csv<T> withoutHeader() {
    return with(style.withoutHeader());
  }

  /** Returns a copy that uses the given notation for null, numbers, booleans, dates and times. */
  public Csv<T> spelling(Spelling spelling) {
    return new Csv<>(mapping.spelling(spelling.rules()), style, nested);
  }

  /** Returns a copy for numbers with a decimal comma, such as {@code 1.234,5}. */
  public Csv<T> decimalComma() {
    return spelling(spelling().decimalComma());
  }

  /** Returns a copy that reads files in the given encoding, unless they have a byte-order mark. */
  public Csv<T> encoding(Charset charset) {
    return with(style.encoding(charset));
  }

  /**
   * Returns a copy that uses the given field separator. By default, the separator is detected when
   * reading, and is a comma when writing.
   */
  public Csv<T> separator(char separator) {
    return with(style.separator(separator));
  }

  /** Returns a copy that treats quotes as ordinary characters. */
  public Csv<T> withoutQuotes() {
    return with(style.withoutQuotes());
  }

  /**
   * Returns a copy in which a backslash escapes the next character, and {@code \n} is a line break.
   */
  public Csv<T> backslashes() {
    return with(style.withBackslashes());
  }

  /** Returns a copy for the files of PostgreSQL's {@code COPY … WITH (FORMAT csv, HEADER)}. */
  public Csv<T> postgresql() {
    return spelling(spelling().nulls("").booleans("t", "f"));
  }

  /**
   * Returns a copy for the files of MySQL's {@code SELECT … INTO OUTFILE} and {@code mysqldump
   * --tab}, which use backslash escapes and write {@code \N} for null. These tools write no header,
   * and by default no quotes, so you may also need {@link #withoutHeader} and {@link
   * #withoutQuotes}.
   */
  public Csv<T> mysql() {
    return with(style.withBackslashes())
        .spelling(spelling().nulls("\\N", "NULL").booleans("1", "0"));
  }

  /**
   * Returns a copy for the files of pandas' {@code DataFrame.to_csv}. Markers such as {@code NaN}
   * and {@code NA}, which pandas reads as missing values, are read as null.
   */
  public Csv<T> pandas() {
    return spelling(spelling().nulls(NULLS_OF_PANDAS).booleans("True", "False"));
  }

  /**
   * Returns a copy for the CSV files of Excel in the given locale. It reads the files that Excel
   * saves, and writes files that Excel opens correctly with a double click. If Excel would mistake
   * a string for a formula, a number or a date, the string is written in a form that Excel keeps as
   * text.
   *
   * <p>An {@code Instant} is written as a local time if a {@link Spelling#zone} was set before this
   * call. Otherwise it is written as text with a UTC offset.
   */
  public Csv<T> excel(Locale locale) {
    Excel excel = new Excel(locale);
    return with(style.excel(excel)).spelling(new Spelling(excel.spelling(mapping.spelling())));
  }

  @Override
  public Optional<Serializer<T>> recordSerializer() {
    return Optional.of(Serializers.of(mapping.type()));
  }

  @Override
  public RecordFile<T> open(BlobInput bytes) throws IOException {
    return CompressedFile.open(bytes, text -> CsvFile.open(text, mapping, style, nested));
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
    return version >= VERSION ? this : new Version1<>(this);
  }

  /**
   * Writes files of version 1. They always have a header, use commas between fields, and use
   * decimal points. In that version, the format's settings applied only to reading.
   */
  private record Version1<T extends Record>(Csv<T> csv) implements WriteFormat<T> {
    @Override
    public String extension() {
      return csv.extension();
    }

    @Override
    public RecordWriter<T> begin(OutputStream bytes) throws IOException {
      RecordMapping<T> plain = csv.mapping.spelling(SpellingRules.STANDARD);
      return new CsvOutput<>(plain, CsvStyle.PLAIN, false, csv.nested, bytes);
    }
  }

  @Override
  public RecordWriter<T> begin(OutputStream bytes) throws IOException {
    boolean marksNull = style.hasHeader() && style.quotes();
    return new CsvOutput<>(mapping, style, marksNull, nested, bytes);
  }
}
