package io.cairn.formats;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.cairn.api.files.FileFormat;
import io.cairn.api.files.RecordWriter;
import io.cairn.formats.parquet.ParquetBytes;
import io.cairn.storage.blob.BlobInput;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.OffsetDateTime;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.apache.avro.file.DataFileStream;
import org.apache.avro.generic.GenericDatumReader;
import org.apache.parquet.hadoop.ParquetFileReader;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Files of 0.2.0 are read, and jobs that have begun under it go on writing such. */
class EarlierFilesTest {

  enum Colour {
    RED,
    GREEN
  }

  record Part(String name, double weight) {}

  @SuppressWarnings("ArrayRecordComponent") // as users have them
  record Typed(
      int number,
      String text,
      boolean paid,
      Integer points,
      short small,
      byte tiny,
      float share,
      BigDecimal price,
      BigInteger big,
      Instant at,
      LocalDate day,
      LocalTime time,
      LocalDateTime local,
      OffsetDateTime offset,
      UUID id,
      Colour colour,
      byte[] octets, // The golden files have this column name.
      List<Part> parts,
      Map<String, Long> counts,
      Part part) {}

  private static final Typed FULL =
      new Typed(
          1,
          "two\nlines",
          true,
          7,
          (short) -3,
          (byte) 4,
          0.1f,
          new BigDecimal("12.30"),
          new BigInteger("123456789012345678901234567890"),
          Instant.parse("1971-12-22T03:00:00.123Z"),
          LocalDate.of(2026, 12, 31),
          LocalTime.of(23, 59, 1),
          LocalDateTime.of(1971, 1, 31, 23, 59),
          OffsetDateTime.parse("1971-12-22T03:00:00.123Z"),
          new UUID(1, 2),
          Colour.GREEN,
          new byte[] {1, 2},
          List.of(new Part("a", 0.5), new Part("b", -1e9)),
          Map.of("x", 1L),
          new Part("c", 2));

  enum Kind {
    JSON_LINES,
    AVRO,
    PARQUET;

    FileFormat<Typed> format() {
      return switch (this) {
        case JSON_LINES -> JsonLines.of(Typed.class);
        case AVRO -> Avro.of(Typed.class);
        case PARQUET -> Parquet.of(Typed.class);
      };
    }
  }

  @ParameterizedTest
  @EnumSource
  void filesOfAnEarlierReleaseAreRead(Kind kind) throws Exception {
    assertWritten(MemoryFiles.read(kind.format(), golden(kind)));
  }

  @ParameterizedTest
  @EnumSource
  void whoGoesOnWritesTheSameColumns(Kind kind) throws Exception {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    RecordWriter<Typed> writer = kind.format().ofVersion(1).begin(bytes);
    writer.write(FULL);
    writer.finish();
    BlobInput written = MemoryFiles.of(bytes.toByteArray());
    assertWritten(MemoryFiles.read(kind.format(), written));
    assertEquals(schema(kind, golden(kind)), schema(kind, written));
  }

  /** Two arrays with the same bytes are not equal within a record. */
  private static void assertWritten(List<Typed> read) {
    Typed first = read.get(0);
    assertArrayEquals(FULL.octets, first.octets);
    assertEquals(
        FULL.toString().replaceAll("\\[B@\\w+", ""), first.toString().replaceAll("\\[B@\\w+", ""));
  }

  /** But for the name of the class in which this record is. */
  private static String schema(Kind kind, BlobInput bytes) throws IOException {
    return schemaOf(kind, bytes).toString().replace("EarlierFilesTest", "Earlier");
  }

  private static Object schemaOf(Kind kind, BlobInput bytes) throws IOException {
    return switch (kind) {
      case JSON_LINES -> {
        try (InputStream in = bytes.stream(0)) {
          yield new String(in.readAllBytes(), StandardCharsets.UTF_8)
              .lines()
              .findFirst()
              .orElseThrow();
        }
      }
      case AVRO -> {
        try (var file = new DataFileStream<>(bytes.stream(0), new GenericDatumReader<>())) {
          yield file.getSchema();
        }
      }
      case PARQUET -> {
        try (ParquetFileReader file = ParquetFileReader.open(new ParquetBytes.In(bytes))) {
          yield file.getFileMetaData().getSchema();
        }
      }
    };
  }

  private static BlobInput golden(Kind kind) throws IOException {
    String name = "/golden/0.2.0." + kind.format().extension();
    try (InputStream in = EarlierFilesTest.class.getResourceAsStream(name)) {
      return MemoryFiles.of(in.readAllBytes());
    }
  }
}
