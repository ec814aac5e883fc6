package io.cairn.agent.task.exchange;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.cairn.agent.channel.ChannelBuffer;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

class InFlightRecordsTest {
  private static final InFlightRecords.Origin ORIGIN =
      new InFlightRecords.Origin(2, "numbers", "long");

  /** Written into snapshots: it must be readable for ever. */
  private static final String GOLDEN =
      "01" + "00000002" + "0007" + "6e756d62657273" + "0004" + "6c6f6e67" + "020703";

  @Test
  void theFormatIsTheOneOfSnapshots() throws Exception {
    byte[] golden = HexFormat.of().parseHex(GOLDEN);
    InFlightRecords read = InFlightRecords.decode(golden);
    assertEquals(ORIGIN, read.origin());
    assertEquals(3, read.records().length());
    assertArrayEquals(golden, read.encode());
  }

  @Test
  void thoseOfASecondStreamSaySo() throws Exception {
    byte[] golden = HexFormat.of().parseHex("0201" + GOLDEN.substring(2));
    InFlightRecords read = InFlightRecords.decode(golden);
    assertEquals(new InFlightRecords.Origin(2, "numbers", "long", 1), read.origin());
    assertArrayEquals(golden, read.encode());
  }

  @Test
  void aNewerVersionIsRefused() {
    byte[] newer = HexFormat.of().parseHex("03" + GOLDEN.substring(2));
    String message =
        assertThrows(IOException.class, () -> InFlightRecords.decode(newer)).getMessage();
    assertTrue(message.contains("a batch of in-flight records"), message);
  }

  @Test
  void whatIsCutOffOrChangedIsRefusedOrRead() {
    Random random = new Random(1);
    byte[] golden = HexFormat.of().parseHex(GOLDEN);
    for (int i = 0; i < 20_000; i++) {
      byte[] bytes = Arrays.copyOf(golden, random.nextInt(golden.length + 1));
      for (int change = random.nextInt(3); change > 0 && bytes.length > 0; change--) {
        bytes[random.nextInt(bytes.length)] = (byte) random.nextInt();
      }
      try {
        InFlightRecords read = InFlightRecords.decode(bytes);
        assertEquals(read.origin(), InFlightRecords.decode(read.encode()).origin());
      } catch (IOException refused) {
        assertFalse(Arrays.equals(bytes, golden));
      }
    }
  }

  @Test
  void manyRecordsMakeSeveralPiecesInOrder() throws Exception {
    List<InFlightRecords> all = new ArrayList<>();
    InFlightRecords.Collector collector = new InFlightRecords.Collector(ORIGIN, all);
    byte[] record = new byte[100_000];
    for (int i = 0; i < 10; i++) {
      record[0] = (byte) i;
      collector.add(record, 0, record.length);
    }
    collector.end();
    assertEquals(5, all.size());
    int next = 0;
    for (InFlightRecords each : all) {
      ChannelBuffer records = each.records();
      for (int at = 0; at < records.length(); at += record.length) {
        assertEquals(next++, records.bytes()[at]);
      }
    }
    assertEquals(10, next);
  }
}
