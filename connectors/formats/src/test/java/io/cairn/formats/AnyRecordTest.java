package io.cairn.formats;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.cairn.api.files.FileFormat;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.OffsetDateTime;
import java.time.format.DateTimeFormatter;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.UUID;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Any record is the same after it was written and read, and others see its types and values. */
@Tag("slow")
class AnyRecordTest {
  private static final int ROUNDS = 40;

  enum Colour {
    RED,
    LIGHT_GREEN
  }

  record Part(String name, Double weight, List<Integer> sizes) {}

  record Any(
      boolean truth,
      byte tiny,
      short small,
      int number,
      long large,
      float share,
      double ratio,
      char letter,
      Integer maybe,
      String text,
      Optional<String> note,
      Optional<Integer> points,
      BigDecimal price,
      BigInteger big,
      LocalDate day,
      LocalTime time,
      LocalDateTime local,
      Instant at,
      OffsetDateTime offset,
      Duration took,
      UUID id,
      Colour colour,
      Part part,
      List<String> texts,
      List<Part> parts,
      Set<Colour> colours,
      Map<String, Integer> counts,
      Map<Long, LocalDate> days,
      Map<Part, Integer> byPart) {}

  enum Kind {
    CSV,
    JSON_LINES,
    AVRO,
    PARQUET;

    <T extends Record> FileFormat<T> of(Class<T> type) {
      return switch (this) {
        case CSV -> Csv.of(type);
        case JSON_LINES -> JsonLines.of(type);
        case AVRO -> Avro.of(type);
        case PARQUET -> Parquet.of(type);
      };
    }
  }

  @TempDir Path directory;

  static List<Any> rows(long seed) throws ReflectiveOperationException {
    AnyValue values = new AnyValue(new Random(seed));
    List<Any> rows = new ArrayList<>();
    for (int i = values.random().nextInt(30); i >= 0; i--) {
      rows.add(values.of(Any.class));
    }
    return rows;
  }

  @ParameterizedTest
  @EnumSource
  void itComesBackAsItWas(Kind kind) throws Exception {
    FileFormat<Any> format = kind.of(Any.class);
    for (long seed = 1; seed <= ROUNDS; seed++) {
      List<Any> rows = rows(seed);
      List<Any> read = MemoryFiles.read(format, MemoryFiles.of(MemoryFiles.written(format, rows)));
      assertEquals(rows.size(), read.size(), kind + ", seed " + seed);
      for (int i = 0; i < rows.size(); i++) {
        assertEquals(rows.get(i), read.get(i), kind + ", seed " + seed);
      }
    }
  }

  @Test
  void anotherProgramSeesItsTypesAndValues() throws Exception {
    List<Any> rows = rows(7);
    Path file = directory.resolve("any.parquet");
    Files.write(file, MemoryFiles.written(Parquet.of(Any.class), rows));
    try (Connection duck = DriverManager.getConnection("jdbc:duckdb:");
        Statement sql = duck.createStatement()) {
      Map<String, String> types = new LinkedHashMap<>();
      try (ResultSet columns = sql.executeQuery("DESCRIBE SELECT * FROM '" + file + "'")) {
        while (columns.next()) {
          types.put(columns.getString(1), columns.getString(2));
        }
      }
      String part = "STRUCT(\"name\" VARCHAR, weight DOUBLE, sizes INTEGER[])";
      assertEquals(
          "truth BOOLEAN, tiny TINYINT, small SMALLINT, number INTEGER, large BIGINT, share FLOAT,"
              + " ratio DOUBLE, letter VARCHAR, maybe INTEGER, text VARCHAR, note VARCHAR,"
              + " points INTEGER, price DECIMAL(38,18), big DECIMAL(38,0), day DATE, time TIME,"
              + " local TIMESTAMP, at TIMESTAMP WITH TIME ZONE, offset VARCHAR, took VARCHAR,"
              + " id UUID, colour VARCHAR, part "
              + part
              + ", texts VARCHAR[], parts "
              + part
              + "[], colours VARCHAR[], counts MAP(VARCHAR, INTEGER), days MAP(BIGINT, DATE),"
              + " byPart MAP("
              + part
              + ", INTEGER)",
          String.join(
              ", ",
              types.entrySet().stream().map(one -> one.getKey() + " " + one.getValue()).toList()));
      assertValues(rows, sql, file);
    }
  }

  private static void assertValues(List<Any> rows, Statement sql, Path file) throws SQLException {
    DateTimeFormatter time = DateTimeFormatter.ofPattern("uuuu-MM-dd HH:mm:ss.SSSSSS");
    try (ResultSet seen =
        sql.executeQuery(
            "SELECT text, price::VARCHAR, big::VARCHAR, day::VARCHAR, strftime(local, '%Y-%m-%d"
                + " %H:%M:%S.%f'), epoch_us(\"at\"), id::VARCHAR, texts[1] FROM '"
                + file
                + "'")) {
      for (Any row : rows) {
        seen.next();
        assertEquals(row.text, seen.getString(1));
        BigDecimal price = seen.getBigDecimal(2) == null ? null : new BigDecimal(seen.getString(2));
        assertEquals(row.price == null, price == null);
        assertEquals(0, price == null ? 0 : price.compareTo(row.price));
        assertEquals(row.big == null ? null : row.big.toString(), seen.getString(3));
        assertEquals(row.day == null ? null : row.day.toString(), seen.getString(4));
        assertEquals(row.local == null ? null : time.format(row.local), seen.getString(5));
        long micros = seen.getLong(6);
        assertEquals(row.at == null ? 0 : ChronoUnit.MICROS.between(Instant.EPOCH, row.at), micros);
        assertEquals(row.id == null ? null : row.id.toString(), seen.getString(7));
        boolean none = row.texts == null || row.texts.isEmpty();
        assertEquals(none ? null : row.texts.get(0), seen.getString(8));
      }
    }
  }

  record Sale(
      int id,
      String customer,
      BigDecimal price,
      LocalDate day,
      LocalDateTime local,
      Instant at,
      Boolean paid,
      Double ratio) {}

  private static final String SALES =
      "SELECT i::INTEGER AS id, CASE i % 3 WHEN 0 THEN NULL WHEN 1 THEN '' ELSE 'a,\"' || i END AS"
          + " Customer, (i * 1.25)::DECIMAL(9,2) AS PRICE, DATE '2001-01-31' + i::INTEGER AS day,"
          + " TIMESTAMP '2001-01-31 23:59:58.123456' + to_hours(i) AS local,"
          + " TIMESTAMPTZ '2001-01-31 23:59:58.5+01' + to_hours(i) AS \"at\", i % 2 = 0 AS paid,"
          + " i / 7 AS ratio FROM range(20) t(i)";

  @ParameterizedTest
  @EnumSource(names = {"CSV", "PARQUET", "JSON_LINES"})
  void whatAnotherProgramWritesIsRead(Kind kind) throws Exception {
    Path file = directory.resolve("sales." + kind.of(Sale.class).extension());
    String how =
        switch (kind) {
          case CSV -> "FORMAT csv, HEADER";
          case JSON_LINES -> "FORMAT json";
          default -> "FORMAT parquet";
        };
    try (Connection duck = DriverManager.getConnection("jdbc:duckdb:");
        Statement sql = duck.createStatement()) {
      sql.execute("SET TimeZone = 'Europe/Berlin'");
      sql.execute("COPY (" + SALES + ") TO '" + file + "' (" + how + ")");
    }
    List<Sale> read = new ArrayList<>();
    Records.forEach(file, kind.of(Sale.class), read::add);
    List<Sale> expected = new ArrayList<>();
    for (int i = 0; i < 20; i++) {
      String customer = i % 3 == 0 ? (kind == Kind.CSV ? "" : null) : i % 3 == 1 ? "" : "a,\"" + i;
      BigDecimal price = BigDecimal.valueOf(i * 125L, 2);
      expected.add(
          new Sale(
              i,
              customer,
              kind == Kind.JSON_LINES ? read.get(i).price : price,
              LocalDate.of(2001, 1, 31).plusDays(i),
              LocalDateTime.parse("2001-01-31T23:59:58.123456").plusHours(i),
              Instant.parse("2001-01-31T22:59:58.5Z").plus(i, ChronoUnit.HOURS),
              i % 2 == 0,
              i / 7.0));
      assertEquals(0, price.compareTo(read.get(i).price));
    }
    assertEquals(expected, read);
  }
}
