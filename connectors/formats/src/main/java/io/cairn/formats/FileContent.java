package io.cairn.formats;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.json.JsonMapper;
import io.cairn.api.files.BrokenRecordException;
import io.cairn.api.files.CompressedFile;
import io.cairn.api.files.RecordFile;
import io.cairn.api.files.RecordReader;
import io.cairn.storage.blob.BlobInput;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A preview of a file, together with the Java source of a record class that can read it. {@code
 * cairn file show} prints this preview for a person who is about to write a job.
 *
 * @param format the simple name of the class that reads the file, such as {@code Parquet}
 * @param rows the first rows, with one text for each column, or null where a value is missing
 * @param source the record class and the expression that creates its format. The rows were read
 *     with exactly these settings.
 * @param notes sentences about anything that was skipped, cannot be read or is ambiguous
 */
public record FileContent(
    String format,
    List<Column> columns,
    List<List<@Nullable String>> rows,
    String source,
    List<String> notes) {

  /** The number of JSON objects from which the fields are guessed. */
  private static final int OBJECTS = 1_000;

  private static final int MAGIC_BYTES = 4;

  /** Matches the start of a JSON array, but not a CSV header such as {@code [id],[name]}. */
  private static final Pattern ARRAY = Pattern.compile("\\[\\s*($|[\\[\\]{\"\\d-])");

  /** Creates a preview without notes. */
  public FileContent(
      String format, List<Column> columns, List<List<@Nullable String>> rows, String source) {
    this(format, columns, rows, source, List.of());
  }

  /**
   * One column of the file.
   *
   * @param name the name of the column in the file
   * @param type a Java type that can hold all values of the column
   */
  public record Column(String name, String type) {}

  /**
   * Detects the format of a file and returns its preview.
   *
   * @param name the name of the file, after which the record class is named
   * @param rows the greatest number of rows to return
   * @param encoding the encoding of a text file, or null to detect UTF-8 or UTF-16
   * @throws IOException if the file is in no supported format or cannot be read; the message says
   *     why
   */
  public static FileContent of(BlobInput bytes, String name, int rows, @Nullable Charset encoding)
      throws IOException {
    String magic;
    try (InputStream in = bytes.stream(0)) {
      magic = new String(in.readNBytes(MAGIC_BYTES), StandardCharsets.ISO_8859_1);
    }
    if (magic.equals("PAR1")) {
      try {
        return of(name, parquet(bytes, String.class), bytes.length(), rows);
      } catch (IOException e) { // Either a binary column is not valid text, or the file is damaged.
        return of(name, parquet(bytes, byte[].class), bytes.length(), rows);
      }
    }
    if (magic.equals("Obj\u0001")) {
      RecordType type = AvroFile.columns(bytes);
      RecordFile<Row> file = AvroFile.open(bytes, Row.mapping(type));
      return of(name, new Opened("Avro", "", type, file), bytes.length(), rows);
    }
    return of(name, text(bytes, encoding), bytes.length(), rows);
  }

  private static FileContent of(String name, Opened opened, long length, int rows)
      throws IOException {
    List<Column> columns = new ArrayList<>();
    for (RecordType.Component column : opened.type.components()) {
      columns.add(new Column(column.name(), JavaSource.shown(column.name(), column.type())));
    }
    String source = JavaSource.of(name, opened.type, opened.format, opened.settings);
    List<String> notes = new ArrayList<>(opened.notes);
    // The types of a text file are a guess, so every row that was sampled is read as a check.
    boolean guessed = opened.format.equals("Csv") || opened.format.equals("JsonLines");
    int tried = guessed ? Math.max(rows, CsvSample.ROWS) : rows;
    List<List<@Nullable String>> shown = rows(opened.file, length, rows, tried, notes);
    return new FileContent(opened.format, columns, shown, source, List.copyOf(notes));
  }

  private static Opened parquet(BlobInput bytes, Class<?> unmarked) throws IOException {
    RecordType type = ParquetFile.columns(bytes, unmarked);
    return new Opened("Parquet", "", type, ParquetFile.open(bytes, Row.mapping(type)));
  }

  private record Opened(
      String format, String settings, RecordType type, RecordFile<Row> file, List<String> notes) {
    Opened(String format, String settings, RecordType type, RecordFile<Row> file) {
      this(format, settings, type, file, List.of());
    }
  }

  private static Opened text(BlobInput bytes, @Nullable Charset encoding) throws IOException {
    List<Opened> content = new ArrayList<>();
    RecordFile<Row> file =
        CompressedFile.open(
            bytes,
            unpacked -> {
              TextForm form = TextForm.of(unpacked, encoding);
              Opened opened = isJson(unpacked, form) ? json(unpacked, form) : table(unpacked, form);
              content.add(opened);
              return opened.file;
            });
    Opened opened = content.get(0);
    return new Opened(opened.format, opened.settings, opened.type, file, opened.notes);
  }

  private static boolean isJson(BlobInput bytes, TextForm form) throws IOException {
    try (TextRecords lines =
        new TextRecords(bytes, form, Syntax.lines(form.lineEnd()), form.begin())) {
      while (!lines.isAtEnd()) {
        String line = lines.next().strip();
        if (ARRAY.matcher(line).lookingAt()) {
          throw new IOException("it is an array of JSON; write one object a line");
        }
        if (!line.isEmpty()) {
          return line.startsWith("{");
        }
      }
    } catch (BrokenRecordException e) {
      throw new IOException(e.getMessage(), e);
    }
    return false;
  }

  private static Opened json(BlobInput bytes, TextForm form) throws IOException {
    JsonColumns columns = new JsonColumns();
    JsonMapper mapper = new JsonMapper();
    try (TextRecords lines =
        new TextRecords(bytes, form, Syntax.lines(form.lineEnd()), form.begin())) {
      for (int i = 0; i < OBJECTS && !lines.isAtEnd(); i++) {
        try {
          columns.add(mapper.readTree(lines.next()));
        } catch (JsonProcessingException | BrokenRecordException e) {
          // Once some fields are known, a broken line is left for the reader to report.
          if (columns.record().components().isEmpty()) {
            String why =
                e instanceof JsonProcessingException json ? Mappers.reason(json) : e.getMessage();
            throw new IOException("it is no JSON with an object a line: " + why, e);
          }
        }
      }
    }
    RecordType type = columns.record();
    return new Opened("JsonLines", "", type, JsonLines.of(Row.mapping(type)).open(bytes));
  }

  /** Opens a CSV file with exactly the settings that the preview shows, as a job would. */
  private static Opened table(BlobInput bytes, TextForm form) throws IOException {
    CsvSample sample = CsvSample.of(bytes, form);
    CsvColumns columns = CsvColumns.of(sample);
    Csv<Row> csv = Csv.of(Row.mapping(columns.type()));
    StringBuilder settings = new StringBuilder();
    if (!form.equals(TextForm.of(bytes, null))) {
      csv = csv.encoding(form.charset());
      settings.append("\n    .encoding(Charset.forName(\"" + form.charset() + "\"))");
    }
    if (!sample.isTitled()) {
      csv = csv.withoutHeader();
      settings.append("\n    .withoutHeader()");
    }
    if (!findsSeparator(csv, bytes, sample)) {
      csv = csv.separator(sample.separator());
      String literal = sample.separator() == '\t' ? "\\t" : String.valueOf(sample.separator());
      settings.append("\n    .separator('" + literal + "')");
    }
    String spelling = columns.spelling().source();
    if (!spelling.isEmpty()) {
      csv = csv.spelling(columns.spelling().spelling());
      settings.append("\n    .spelling(Spelling.standard()" + spelling + ")");
    }
    List<String> notes = new ArrayList<>();
    if (sample.header() > 0) {
      long line = TextReader.lineOf(bytes, form, sample.first().begin());
      notes.add("The header is in line " + line + ". The lines above it are left out.");
    }
    notes.addAll(columns.notes());
    return new Opened("Csv", settings.toString(), columns.type(), csv.open(bytes), notes);
  }

  /** Returns whether the reader detects the same separator as the sample without being given it. */
  private static boolean findsSeparator(Csv<Row> csv, BlobInput bytes, CsvSample sample) {
    try {
      return csv.open(bytes) instanceof CsvFile<Row> file
          && file.layout().syntax().separator() == sample.separator();
    } catch (IOException e) {
      // If the file also fails to open with the separator, the caller reports that failure.
      return false;
    }
  }

  /**
   * Reads the first rows.
   *
   * @param most the number of rows to return; a broken row among them is an error
   * @param tried the number of rows to read; the first broken row beyond {@code most} is added to
   *     the notes
   */
  private static List<List<@Nullable String>> rows(
      RecordFile<Row> file, long length, int most, int tried, List<String> notes)
      throws IOException {
    List<List<@Nullable String>> rows = new ArrayList<>();
    try (RecordReader<Row> reader = file.at(file.begin(), 0)) {
      for (int read = 0; read < tried && reader.position() < length; ) {
        long octet = reader.position();
        try {
          Row row = reader.next();
          if (row != null && read++ < most) {
            rows.add(row.shown());
          }
        } catch (BrokenRecordException e) {
          long line = file.lineOf(octet);
          if (read < most) {
            throw new IOException((line == 0 ? "" : "line " + line + ": ") + e.getMessage(), e);
          }
          notes.add("A job takes line " + line + " for a bad record: " + e.getMessage());
          break;
        }
      }
    }
    return rows;
  }
}
