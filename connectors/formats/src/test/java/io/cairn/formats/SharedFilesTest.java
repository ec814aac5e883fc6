package io.cairn.formats;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.cairn.api.files.ReadFormat;
import io.cairn.api.files.RecordFile;
import io.cairn.api.files.RecordReader;
import io.cairn.api.files.RecordWriter;
import io.cairn.storage.blob.BlobInput;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Several tasks share a file, and go on where others have stood: each record is read once. */
class SharedFilesTest {
  private static final int ROUNDS = 40;

  /** What people have in their tables, and what confuses readers. */
  private static final String[] PIECES = {
    "a", "é", "\"", "\"\"", ",", ";", "\n", "\r\n", " ", "=", "x\"", "\",", ",\"", "𝄞", "\t",
    "\"\n\""
  };

  record Row(String name, long number, String note) {}

  enum Kind {
    CSV,
    CSV_UTF_16,
    CSV_SEMICOLONS,
    JSON_LINES,
    AVRO,
    PARQUET
  }

  @ParameterizedTest
  @EnumSource
  void eachRecordIsReadOnceWhereverTheFileIsCut(Kind kind) throws Exception {
    for (long seed = 1; seed <= ROUNDS; seed++) {
      Random random = new Random(seed);
      List<Row> rows = rows(random);
      BlobInput bytes = MemoryFiles.of(written(kind, rows));
      RecordFile<Row> file = format(kind).open(bytes);
      List<Row> read = new ArrayList<>();
      long from = file.begin();
      while (from < bytes.length()) {
        long to = Math.min(bytes.length(), from + 1 + random.nextInt((int) bytes.length()));
        read.addAll(MemoryFiles.read(file, from, to));
        from = to;
      }
      assertEquals(rows, read, kind + ", seed " + seed);
    }
  }

  @ParameterizedTest
  @EnumSource
  void whoGoesOnElsewhereReadsTheRest(Kind kind) throws Exception {
    for (long seed = 1; seed <= ROUNDS; seed++) {
      Random random = new Random(seed);
      List<Row> rows = rows(random);
      BlobInput bytes = MemoryFiles.of(written(kind, rows));
      RecordFile<Row> file = format(kind).open(bytes);
      List<Row> read = new ArrayList<>();
      long offset = file.begin();
      long index = 0;
      while (offset < bytes.length()) {
        try (RecordReader<Row> reader = file.at(offset, index)) {
          for (int i = random.nextInt(20); i >= 0 && reader.position() < bytes.length(); i--) {
            read.add(reader.next());
          }
          offset = reader.position();
          index = reader.index();
        }
      }
      assertEquals(rows, read, kind + ", seed " + seed);
    }
  }

  private static List<Row> rows(Random random) {
    List<Row> rows = new ArrayList<>();
    for (int i = random.nextInt(120); i >= 0; i--) {
      rows.add(new Row(text(random), random.nextLong(), text(random)));
    }
    return rows;
  }

  private static String text(Random random) {
    StringBuilder text = new StringBuilder();
    for (int i = random.nextInt(5); i > 0; i--) {
      text.append(PIECES[random.nextInt(PIECES.length)]);
    }
    return text.toString();
  }

  private static ReadFormat<Row> format(Kind kind) {
    return switch (kind) {
      case CSV, CSV_UTF_16, CSV_SEMICOLONS -> Csv.of(Row.class);
      case JSON_LINES -> JsonLines.of(Row.class);
      case AVRO -> Avro.of(Row.class);
      case PARQUET -> Parquet.of(Row.class);
    };
  }

  private static byte[] written(Kind kind, List<Row> rows) throws IOException {
    return switch (kind) {
      case CSV -> MemoryFiles.written(Csv.of(Row.class), rows);
      case CSV_UTF_16 -> inUtf16(MemoryFiles.written(Csv.of(Row.class), rows));
      case CSV_SEMICOLONS -> withSemicolons(rows);
      case JSON_LINES -> MemoryFiles.written(JsonLines.of(Row.class), rows);
      case AVRO -> inSmallBlocks(rows);
      case PARQUET -> inSmallGroups(rows);
    };
  }

  private static byte[] inUtf16(byte[] utf8) {
    Charset little = StandardCharsets.UTF_16LE;
    return ("\uFEFF" + new String(utf8, StandardCharsets.UTF_8)).getBytes(little);
  }

  private static byte[] withSemicolons(List<Row> rows) {
    StringBuilder text = new StringBuilder("Some title\r\n\r\nNUMBER;note;more;Name\r\n");
    for (Row row : rows) {
      text.append(row.number()).append(';').append(quoted(row.note())).append(";x;");
      text.append(quoted(row.name())).append("\r\n");
    }
    return text.toString().getBytes(StandardCharsets.UTF_8);
  }

  private static String quoted(String text) {
    return '"' + text.replace("\"", "\"\"") + '"';
  }

  private static byte[] inSmallBlocks(List<Row> rows) throws IOException {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    return written(Avro.of(Row.class).begin(bytes, 128), bytes, rows);
  }

  private static byte[] inSmallGroups(List<Row> rows) throws IOException {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    return written(Parquet.of(Row.class).begin(bytes, 7), bytes, rows);
  }

  private static byte[] written(
      RecordWriter<Row> writer, ByteArrayOutputStream bytes, List<Row> rows) throws IOException {
    for (Row row : rows) {
      writer.write(row);
    }
    writer.finish();
    return bytes.toByteArray();
  }
}
