package io.cairn.formats.guess;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.json.JsonMapper;
import io.cairn.api.files.BrokenRecordException;
import io.cairn.api.files.CompressedFile;
import io.cairn.api.files.RecordFile;
import io.cairn.formats.avro.AvroFile;
import io.cairn.formats.csv.CsvFile;
import io.cairn.formats.csv.CsvStyle;
import io.cairn.formats.json.JacksonMappers;
import io.cairn.formats.json.JsonLinesFile;
import io.cairn.formats.mapping.RecordMapping;
import io.cairn.formats.mapping.RecordType;
import io.cairn.formats.parquet.LegacyTypes;
import io.cairn.formats.parquet.ParquetFile;
import io.cairn.formats.text.Syntax;
import io.cairn.formats.text.TextEncoding;
import io.cairn.formats.text.TextReader;
import io.cairn.formats.text.TextRecords;
import io.cairn.storage.blob.BlobInput;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A file that has been opened for a preview. Its columns and its format settings were guessed from
 * its content.
 *
 * @param format the simple name of the public class that reads such files, such as {@code Csv}
 * @param settings Java source code: the method calls that configure that class with the guessed
 *     settings
 * @param notes sentences for the user about anything that was skipped or is ambiguous
 */
public record GuessedFile(
    String format, String settings, RecordType type, RecordFile<Row> file, List<String> notes) {
  /** The number of JSON objects from which the fields are guessed. */
  private static final int OBJECTS = 1_000;

  /** Matches the start of a JSON array, but not a CSV header such as {@code [id],[name]}. */
  private static final Pattern ARRAY = Pattern.compile("\\[\\s*($|[\\[\\]{\"\\d-])");

  private GuessedFile(String format, RecordType type, RecordFile<Row> file) {
    this(format, "", type, file, List.of());
  }

  /**
   * Opens a Parquet file.
   *
   * @param unmarked the class for binary columns that have no logical type
   */
  public static GuessedFile parquet(BlobInput bytes, Class<?> unmarked) throws IOException {
    RecordType type =
        ParquetFile.fromMetadata(
            bytes,
            about ->
                new ParquetColumns(LegacyTypes.of(about.getKeyValueMetaData()), unmarked)
                    .of(about.getSchema(), ""));
    return new GuessedFile("Parquet", type, ParquetFile.open(bytes, Row.mapping(type)));
  }

  /** Opens an Avro file. */
  public static GuessedFile avro(BlobInput bytes) throws IOException {
    RecordType type = new AvroColumns().of(AvroFile.schemaOf(bytes));
    return new GuessedFile("Avro", type, AvroFile.open(bytes, Row.mapping(type)));
  }

  /** Opens a CSV or JSON Lines file, which may be compressed. */
  public static GuessedFile text(BlobInput bytes, @Nullable Charset encoding) throws IOException {
    List<GuessedFile> content = new ArrayList<>();
    RecordFile<Row> file =
        CompressedFile.open(
            bytes,
            text -> {
              TextEncoding form = TextEncoding.of(text, encoding);
              GuessedFile opened = isJson(text, form) ? json(text, form) : table(text, form);
              content.add(opened);
              return opened.file;
            });
    GuessedFile opened = content.get(0);
    return new GuessedFile(opened.format, opened.settings, opened.type, file, opened.notes);
  }

  private static boolean isJson(BlobInput bytes, TextEncoding form) throws IOException {
    try (TextRecords lines =
        new TextRecords(bytes, form, Syntax.lines(form.lineEnd()), form.begin())) {
      while (!lines.isAtEnd()) {
        String line = lines.next().strip();
        if (ARRAY.matcher(line).lookingAt()) {
          throw new IOException("it is a JSON array; write one object per line");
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

  private static GuessedFile json(BlobInput bytes, TextEncoding form) throws IOException {
    JsonColumns columns = new JsonColumns();
    JsonMapper mapper = new JsonMapper();
    try (TextRecords lines =
        new TextRecords(bytes, form, Syntax.lines(form.lineEnd()), form.begin())) {
      for (int i = 0; i < OBJECTS && !lines.isAtEnd(); i++) {
        try {
          columns.add(mapper.readTree(lines.next()));
        } catch (JsonProcessingException | BrokenRecordException e) {
          // A bad line is an error only before the first good one. Later bad lines are left for the
          // reader to report.
          if (columns.record().components().isEmpty()) {
            String why =
                e instanceof JsonProcessingException json
                    ? JacksonMappers.reason(json)
                    : e.getMessage();
            throw new IOException("it is not JSON with one object per line: " + why, e);
          }
        }
      }
    }
    RecordType type = columns.record();
    return new GuessedFile(
        "JsonLines", type, JsonLinesFile.open(bytes, Row.mapping(type), JacksonMappers.json()));
  }

  /** Opens a CSV file with exactly the settings that the preview shows, as a job would. */
  private static GuessedFile table(BlobInput bytes, TextEncoding form) throws IOException {
    CsvSample sample = CsvSample.of(bytes, form);
    CsvColumns columns = CsvColumns.of(sample);
    RecordMapping<Row> mapping =
        Row.mapping(columns.type()).spelling(columns.spelling().spelling());
    CsvStyle style = CsvStyle.PLAIN;
    StringBuilder settings = new StringBuilder();
    if (form.begin() == 0 && !form.charset().equals(StandardCharsets.UTF_8)) {
      style = style.encoding(form.charset());
      settings.append("\n    .encoding(Charset.forName(\"" + form.charset() + "\"))");
    }
    if (!sample.hasHeader()) {
      style = style.withoutHeader();
      settings.append("\n    .withoutHeader()");
    }
    if (!findsSeparator(mapping, style, bytes, sample)) {
      style = style.separator(sample.separator());
      String literal = sample.separator() == '\t' ? "\\t" : String.valueOf(sample.separator());
      settings.append("\n    .separator('" + literal + "')");
    }
    String spelling = columns.spelling().source();
    if (!spelling.isEmpty()) {

      settings.append("\n    .spelling(Spelling.standard()" + spelling + ")");
    }
    List<String> notes = new ArrayList<>();
    if (sample.header() > 0) {
      long line = TextReader.lineOf(bytes, form, sample.first().begin());
      notes.add("The header is in line " + line + ". The lines above it are left out.");
    }
    notes.addAll(columns.notes());
    return new GuessedFile(
        "Csv",
        settings.toString(),
        columns.type(),
        CsvFile.open(bytes, mapping, style, JacksonMappers.json()),
        notes);
  }

  /**
   * Returns whether a job's CSV reader would detect the sample's separator by itself, so that no
   * explicit setting is needed.
   */
  private static boolean findsSeparator(
      RecordMapping<Row> mapping, CsvStyle style, BlobInput bytes, CsvSample sample) {
    try {
      return CsvFile.open(bytes, mapping, style, JacksonMappers.json())
              .layout()
              .syntax()
              .separator()
          == sample.separator();
    } catch (IOException e) {
      // The caller now sets the separator explicitly. If the file still fails to open, the caller
      // reports that failure.
      return false;
    }
  }
}
