package io.cairn.jdbc;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.math.BigDecimal;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.OffsetDateTime;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class RowBytesTest {
  /** As the first version wrote it: checkpoints hold it. */
  private static final String GOLDEN =
      "00000009"
          + "000b" // the writing, and how many values
          + "30" // null
          + "6201" // true
          + "690000000000000005"
          + "663fc00000"
          + "643ff8000000000000"
          + "7400000002c3a4" // ä
          + "6e00000004312e3230"
          + "440000000000000001"
          + "540000000000000002"
          + "4c000000000000000300000004"
          + "49000000000000000500000006";

  @Test
  void theFormStays() throws Exception {
    List<Object> values =
        Arrays.asList(
            null,
            true,
            5L,
            1.5f,
            1.5,
            "ä",
            new BigDecimal("1.20"),
            LocalDate.of(1970, 1, 2),
            LocalTime.ofNanoOfDay(2),
            LocalDateTime.parse("1970-01-01T00:00:03.000000004"),
            OffsetDateTime.parse("1970-01-01T00:00:05.000000006Z"));
    Row row = new Row(9, values);
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    new RowBytes().write(row, new DataOutputStream(bytes));

    assertEquals(GOLDEN, HexFormat.of().formatHex(bytes.toByteArray()));
    assertEquals(row, read(bytes.toByteArray()));
  }

  @Test
  void uniqueIdsComeBack() throws Exception {
    Row row = new Row(1, List.of(new UUID(1, 2)));
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    new RowBytes().write(row, new DataOutputStream(bytes));

    assertEquals(row, read(bytes.toByteArray()));
  }

  private static Row read(byte[] bytes) throws Exception {
    return new RowBytes().read(new DataInputStream(new ByteArrayInputStream(bytes)));
  }
}
