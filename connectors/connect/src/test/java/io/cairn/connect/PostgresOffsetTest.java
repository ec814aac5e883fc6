package io.cairn.connect;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.util.HexFormat;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Checkpoints hold these bytes from format level 7 on, so they must be readable for ever. */
class PostgresOffsetTest {
  private static final String GOLDEN =
      "00000001" // the partition has one entry
          + "00000006736572766572" // "server"
          + "730000000473686f70" // 's', "shop"
          + "00000002" // the offset has two
          + "0000000e636169726e5f736c6f745f6c736e" // "cairn_slot_lsn"
          + "6c0000000100000200" // 'l', where the slot stood
          + "000000036c736e" // "lsn"
          + "6c0000000100000100"; // 'l', Debezium's own position

  private static final long LSN = 0x1_0000_0100L;
  private static final long SLOT_START = 0x1_0000_0200L;

  @Test
  void anOffsetWithTheStartOfItsSlotHasItsGoldenBytes() throws IOException {
    PostgresOffset offset = PostgresOffset.streamingFrom(LSN).withSlotStart(SLOT_START);
    ByteArrayOutputStream written = new ByteArrayOutputStream();
    SourceOffset.SERIALIZER.write(
        new SourceOffset(Map.of("server", "shop"), SourceOffset.kept(offset.values())),
        new DataOutputStream(written));
    assertEquals(GOLDEN, HexFormat.of().formatHex(written.toByteArray()));
  }

  @Test
  void theStoredStartOfTheSlotCountsAsTheHighestPosition() throws IOException {
    var golden = new DataInputStream(new ByteArrayInputStream(HexFormat.of().parseHex(GOLDEN)));
    SourceOffset stored = SourceOffset.SERIALIZER.read(golden);
    assertEquals(-1, golden.read(), "all bytes are read");
    assertEquals(SLOT_START, new PostgresOffset(stored.offset()).highestLsn());
  }
}
