package io.cairn.formats;

import io.cairn.api.files.BrokenRecordException;
import io.cairn.api.files.RecordFile;
import io.cairn.api.files.RecordReader;
import io.cairn.formats.guess.CsvSample;
import io.cairn.formats.guess.GuessedFile;
import io.cairn.formats.guess.JavaSource;
import io.cairn.formats.guess.Row;
import io.cairn.formats.mapping.RecordType;
import io.cairn.storage.blob.BlobInput;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A preview of a file, together with the Java source of a record class that can read the file. The
 * command {@code cairn file show} prints this preview for a person who is about to write a job.
 *
 * @param format the simple name of the class that reads the file, such as {@code Parquet}
 * @param rows the first rows. Each has one text for each column, or null where a value is missing.
 * @param source the Java source of the record class, and of an expression that creates the format
 *     for reading the file. The rows were read with exactly the settings in that expression.
 * @param notes sentences about anything that was skipped, cannot be read or is ambiguous
 */
public record FileContent(
    String format,
    List<Column> columns,
    List<List<@Nullable String>> rows,
    String source,
    List<String> notes) {

  private static final int MAGIC_BYTES = 4;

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
   * @param rows the maximum number of rows to return
   * @param encoding the encoding of a text file, or null for UTF-8; a byte-order mark overrides it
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
        return of(name, GuessedFile.parquet(bytes, String.class), bytes.length(), rows);
        // Binary columns were read as text, and one of them may not be valid text. So the file is
        // read again, with those columns as bytes. If the file is damaged, this fails too.
      } catch (IOException e) {
        return of(name, GuessedFile.parquet(bytes, byte[].class), bytes.length(), rows);
      }
    }
    if (magic.equals("Obj\u0001")) {
      return of(name, GuessedFile.avro(bytes), bytes.length(), rows);
    }
    return of(name, GuessedFile.text(bytes, encoding), bytes.length(), rows);
  }

  private static FileContent of(String name, GuessedFile opened, long length, int rows)
      throws IOException {
    List<Column> columns = new ArrayList<>();
    for (RecordType.Component column : opened.type().components()) {
      columns.add(new Column(column.name(), JavaSource.shown(column.name(), column.type())));
    }
    String source = JavaSource.of(name, opened.type(), opened.format(), opened.settings());
    List<String> notes = new ArrayList<>(opened.notes());
    // The types of a text file are a guess, so every row that was sampled is read as a check.
    boolean guessed = opened.format().equals("Csv") || opened.format().equals("JsonLines");
    int tried = guessed ? Math.max(rows, CsvSample.ROWS) : rows;
    List<List<@Nullable String>> shown = rows(opened.file(), length, rows, tried, notes);
    return new FileContent(opened.format(), columns, shown, source, List.copyOf(notes));
  }

  /**
   * Reads the first rows.
   *
   * @param most the number of rows to return. If one of them cannot be parsed, this method throws
   *     an exception.
   * @param tried the number of rows to read, which may exceed {@code most}. If one of the extra
   *     rows cannot be parsed, reading stops and a note is added.
   */
  private static List<List<@Nullable String>> rows(
      RecordFile<Row> file, long length, int most, int tried, List<String> notes)
      throws IOException {
    List<List<@Nullable String>> rows = new ArrayList<>();
    try (RecordReader<Row> reader = file.at(file.begin(), 0)) {
      for (int read = 0; read < tried && reader.position() < length; ) {
        long offset = reader.position();
        try {
          Row row = reader.next();
          if (row != null && read++ < most) {
            rows.add(row.shown());
          }
        } catch (BrokenRecordException e) {
          long line = file.lineOf(offset);
          if (read < most) {
            throw new IOException((line == 0 ? "" : "line " + line + ": ") + e.getMessage(), e);
          }
          notes.add("A job would treat line " + line + " as a bad record: " + e.getMessage());
          break;
        }
      }
    }
    return rows;
  }
}
