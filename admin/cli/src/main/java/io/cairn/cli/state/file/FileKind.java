package io.cairn.cli.state.file;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.cairn.api.files.RecordWriter;
import io.cairn.cli.CliException;
import io.cairn.formats.text.TextEncoding;
import io.cairn.process.ExitCode;
import io.cairn.statereader.values.BadValueException;
import io.cairn.statereader.values.Shape;
import io.cairn.storage.blob.BlobInput;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.Locale;
import java.util.function.LongConsumer;

/** The kinds of file that hold exported state. */
public enum FileKind {
  JSON_LINES,
  PARQUET,
  CSV;

  /** Receives the rows of a file. */
  public interface RowVisitor {
    /**
     * Takes a row.
     *
     * @param number the number of its first line in a text file, and otherwise of the row, from 1
     */
    void visit(JsonNode row, long number) throws IOException;
  }

  /**
   * Returns the kind that a file's name asks for.
   *
   * @throws CliException if the name has no known extension
   */
  public static FileKind ofName(String name) {
    return switch (name.substring(name.lastIndexOf('.') + 1).toLowerCase(Locale.ROOT)) {
      case "parquet" -> PARQUET;
      case "jsonl", "ndjson", "json" -> JSON_LINES;
      case "csv" -> CSV;
      default ->
          throw new CliException(
              ExitCode.USAGE, "the name of " + name + " must end with .parquet, .jsonl or .csv");
    };
  }

  /** Begins a file with rows of the given type. */
  public RecordWriter<ObjectNode> writer(Shape.Struct shape, OutputStream bytes)
      throws IOException {
    return switch (this) {
      case JSON_LINES -> new JsonLinesWriter(bytes);
      case PARQUET -> ParquetTable.writer(shape, bytes);
      case CSV -> new CsvWriter(shape, bytes);
    };
  }

  /** Returns the value that this kind of file will give back for a value. */
  JsonNode representable(Shape shape, JsonNode value) {
    JsonNode fitted = Representable.of(value, this == PARQUET);
    return this == CSV ? CsvWriter.collapsed(shape, fitted) : fitted;
  }

  /** Returns the kind of a file. Its content decides the kind, and not its name. */
  public static FileKind ofContent(BlobInput bytes, ReadOptions options) throws IOException {
    byte[] magic = new byte[(int) Math.min(4, bytes.length())];
    bytes.readFully(0, magic, 0, magic.length);
    if (new String(magic, StandardCharsets.ISO_8859_1).equals("PAR1")) {
      return PARQUET;
    }
    String first = TextTableReader.firstLine(bytes, TextEncoding.of(bytes, options.encoding()));
    return first.startsWith("{") || first.startsWith("[") ? JSON_LINES : CSV;
  }

  /**
   * Reads a file of this kind.
   *
   * @param progress is told the number of bytes that were read since its last call
   * @throws IOException with the place of the first row that cannot be read or that the visitor
   *     refuses
   */
  public void read(
      BlobInput bytes,
      Shape.Struct shape,
      ReadOptions options,
      RowVisitor visitor,
      LongConsumer progress)
      throws IOException {
    if (this == PARQUET) {
      ParquetTableReader.read(bytes, visitor, progress);
    } else {
      new TextTableReader(bytes, shape, options, this == JSON_LINES).read(visitor, progress);
    }
  }

  /** Returns the error for the line or the row with this number. */
  public IOException refusal(long number, BadValueException cause) {
    return refusal((this == PARQUET ? "row " : "line ") + number, cause);
  }

  /** Returns the error for a row, such as "line 3, column total: 'x' is not a number". */
  static IOException refusal(String place, BadValueException cause) {
    String column = cause.path().isEmpty() ? "" : ", column " + cause.path();
    return new IOException(place + column + ": " + cause.getMessage(), cause);
  }
}
