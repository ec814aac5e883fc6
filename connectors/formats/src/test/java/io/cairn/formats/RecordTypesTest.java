package io.cairn.formats;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.cairn.api.files.BrokenRecordException;
import io.cairn.api.files.FileFormat;
import java.io.IOException;
import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** What a Java record may hold, in files that can hold more than a table. */
class RecordTypesTest {

  record Part(String name, double weight) {}

  enum Colour {
    RED,
    GREEN
  }

  record Order(
      long number,
      String note,
      boolean paid,
      Integer points,
      Instant at,
      LocalDate due,
      Colour colour,
      List<Part> parts,
      Map<String, Long> counts) {}

  /** The same file, read by somebody who wants less and calls it otherwise. */
  record Less(boolean PAID, long number) {}

  record More(long number, int missing) {}

  enum Kind {
    JSON_LINES,
    AVRO,
    PARQUET;

    <T extends Record> FileFormat<T> of(Class<T> type) {
      return switch (this) {
        case JSON_LINES -> JsonLines.of(type);
        case AVRO -> Avro.of(type);
        case PARQUET -> Parquet.of(type);
      };
    }
  }

  private static final List<Order> ORDERS =
      List.of(
          new Order(
              1,
              "two\nlines",
              true,
              7,
              Instant.parse("2026-12-22T03:00:00.123Z"),
              LocalDate.of(2026, 12, 31),
              Colour.GREEN,
              List.of(new Part("a", 0.5), new Part("b", -1e9)),
              Map.of("x", 1L)),
          new Order(2, null, false, null, null, null, null, List.of(), Map.of()));

  @ParameterizedTest
  @EnumSource
  void recordsComeBackAsTheyWere(Kind kind) throws Exception {
    FileFormat<Order> format = kind.of(Order.class);
    assertEquals(
        ORDERS, MemoryFiles.read(format, MemoryFiles.of(MemoryFiles.written(format, ORDERS))));
  }

  @ParameterizedTest
  @EnumSource
  void whoWantsLessReadsLessAndWhoWantsMoreIsTold(Kind kind) throws Exception {
    byte[] bytes = MemoryFiles.written(kind.of(Order.class), ORDERS);
    assertEquals(
        List.of(new Less(true, 1), new Less(false, 2)),
        MemoryFiles.read(kind.of(Less.class), MemoryFiles.of(bytes)));
    Exception refused =
        assertThrows(
            Exception.class, () -> MemoryFiles.read(kind.of(More.class), MemoryFiles.of(bytes)));
    assertTrue(refused instanceof IOException || refused instanceof BrokenRecordException);
    assertTrue(refused.getMessage().contains("missing"), refused.getMessage());
  }

  @ParameterizedTest
  @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = "JSON_LINES")
  void anotherFileIsRefused(Kind kind) {
    IOException refused =
        assertThrows(
            IOException.class,
            () -> kind.of(Less.class).open(MemoryFiles.of("number,paid\n1,2\n")));
    assertTrue(refused.getMessage().startsWith("it is not a valid "), refused.getMessage());
  }

  @Test
  void aBrokenObjectIsToldWithItsFieldAndCause() throws Exception {
    BrokenRecordException broken =
        assertThrows(
            BrokenRecordException.class,
            () ->
                MemoryFiles.read(
                    JsonLines.of(Less.class),
                    MemoryFiles.of("{\"number\":\"x\",\"paid\":true}\n")));
    assertTrue(broken.getMessage().startsWith("number is 'x'"), broken.getMessage());
    assertEquals(-1, broken.getMessage().indexOf('\n'));
    assertEquals(
        List.of(new Less(true, 3)),
        MemoryFiles.read(
            JsonLines.of(Less.class), MemoryFiles.of("\n{\"paid\":true,\"NUMBER\":3,\"z\":{}}")));
  }
}
