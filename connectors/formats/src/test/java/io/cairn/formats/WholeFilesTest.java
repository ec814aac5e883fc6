package io.cairn.formats;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.github.luben.zstd.ZstdOutputStream;
import io.cairn.api.files.FileFormat;
import io.cairn.api.files.RecordFile;
import io.cairn.api.files.RecordReader;
import io.cairn.api.files.RecordWriter;
import io.cairn.storage.blob.BlobInput;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.Test;

/** A file is read to its end, or somebody hears of it. */
class WholeFilesTest {

  record Row(int number, String text) {}

  /** Wraps what packs a stream. */
  private interface Compressor {
    OutputStream of(OutputStream out) throws IOException;
  }

  private static final List<Row> ROWS = rows(3_000);

  private static List<Row> rows(int count) {
    Random random = new Random(1);
    List<Row> rows = new ArrayList<>();
    for (int i = 0; i < count; i++) {
      rows.add(new Row(i, Long.toHexString(random.nextLong())));
    }
    return rows;
  }

  @Test
  void aFileOfAvroThatEndsTooEarlyIsRefused() throws Exception {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    RecordWriter<Row> writer = Avro.of(Row.class).begin(bytes, 1_000);
    for (Row row : ROWS) {
      writer.write(row);
    }
    writer.finish();
    byte[] whole = bytes.toByteArray();
    for (long seed = 1; seed <= 200; seed++) {
      int length = new Random(seed).nextInt(whole.length);
      if (isAfterBlock(whole, length)) {
        continue; // as whole as a shorter file
      }
      assertRefused(Avro.of(Row.class), Arrays.copyOf(whole, length), "seed " + seed);
    }
  }

  /** Each block ends with the marker that the header has ended with. */
  private static boolean isAfterBlock(byte[] whole, int length) {
    byte[] marker = Arrays.copyOfRange(whole, whole.length - 16, whole.length);
    return length >= 16 && Arrays.equals(marker, Arrays.copyOfRange(whole, length - 16, length));
  }

  @Test
  void aFileOfParquetWithoutItsEndIsRefused() throws Exception {
    byte[] whole = MemoryFiles.written(Parquet.of(Row.class), ROWS);
    for (long seed = 1; seed <= 50; seed++) {
      int length = 4 + new Random(seed).nextInt(whole.length - 4);
      IOException refused =
          assertRefused(Parquet.of(Row.class), Arrays.copyOf(whole, length), "seed " + seed);
      assertTrue(refused.getMessage().startsWith("it ends too early"), refused.getMessage());
    }
  }

  @Test
  void packedTextIsReadAsWhatItHoldsUnlessItBreaksOff() throws Exception {
    List<Compressor> packings = List.of(GZIPOutputStream::new, ZstdOutputStream::new);
    List<FileFormat<Row>> formats = List.of(Csv.of(Row.class), JsonLines.of(Row.class));
    for (Compressor compressor : packings) {
      for (FileFormat<Row> format : formats) {
        byte[] whole = compressed(compressor, MemoryFiles.written(format, ROWS));
        assertEquals(ROWS, MemoryFiles.read(format, MemoryFiles.of(whole)));
        assertEquals(ROWS, withPauses(format, MemoryFiles.of(whole)));
        for (long seed = 1; seed <= 20; seed++) {
          int length = 4 + new Random(seed).nextInt(whole.length - 4);
          assertRefused(format, Arrays.copyOf(whole, length), "seed " + seed);
        }
      }
    }
  }

  @Test
  void allPartsOfAGzipAreRead() throws Exception {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    bytes.write(
        compressed(GZIPOutputStream::new, "number,text\n1,a\n".getBytes(StandardCharsets.UTF_8)));
    bytes.write(compressed(GZIPOutputStream::new, "2,b\n".getBytes(StandardCharsets.UTF_8)));
    assertEquals(
        List.of(new Row(1, "a"), new Row(2, "b")),
        MemoryFiles.read(Csv.of(Row.class), MemoryFiles.of(bytes.toByteArray())));
  }

  private static byte[] compressed(Compressor compressor, byte[] content) throws IOException {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    try (OutputStream out = compressor.of(bytes)) {
      out.write(content);
    }
    return bytes.toByteArray();
  }

  /** As after checkpoints: another reader goes on where one has stood. */
  private static List<Row> withPauses(FileFormat<Row> format, BlobInput bytes) throws Exception {
    RecordFile<Row> file = format.open(bytes);
    List<Row> read = new ArrayList<>();
    long offset = file.begin();
    long index = 0;
    while (offset < bytes.length()) {
      try (RecordReader<Row> reader = file.at(offset, index)) {
        for (int i = 0; i < 700 && reader.position() < bytes.length(); i++) {
          Row row = reader.next();
          if (row != null) {
            read.add(row);
          }
        }
        offset = reader.position();
        index = reader.index();
      }
    }
    return read;
  }

  private static IOException assertRefused(FileFormat<Row> format, byte[] bytes, String what)
      throws IOException {
    BlobInput file = MemoryFiles.of(bytes);
    return assertThrows(IOException.class, () -> MemoryFiles.read(format, file), what);
  }
}
