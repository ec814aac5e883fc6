package io.cairn.storage.snapshot;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.cairn.storage.Seeds;
import io.cairn.storage.blob.InMemoryBlobStore;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class AckRecordsTest {
  private static final String JOB = "jobs/7";
  private static final String OPEN = "segments/1-1-a1-x.acks.open.seg";
  private static final Path GOLDEN = Path.of("src/test/resources/golden/acks-level-16.hex");

  private final Random random = Seeds.newRandom();
  private final InMemoryBlobStore store = new InMemoryBlobStore();

  private static AckRecord record(long id, int templateBytes) {
    StoredSnapshot uploaded =
        new StoredSnapshot(
            OPEN, 17, 40, -5, List.of("segments/0-1-a1-y.seg", OPEN), 9_000, 0, Bytes.EMPTY);
    StoredSnapshot inline = StoredSnapshot.ofInline(Bytes.copyOf(new byte[] {1, 2, 3}));
    return new AckRecord(
        id,
        new AckRecord.Head(List.of(id - 2, id - 1), Bytes.copyOf(new byte[templateBytes])),
        new TreeMap<>(Map.of(0, inline, 5, uploaded)));
  }

  private AckRecords write(byte[] content) {
    store.overwrite(JOB + "/" + OPEN, content);
    return new AckRecords(store, JOB, OPEN);
  }

  @Test
  void theRecordOfFormatLevel16IsRead() throws IOException {
    if ("write".equals(System.getProperty("cairn.reference")) && !Files.exists(GOLDEN)) {
      Files.createDirectories(GOLDEN.getParent());
      Files.writeString(GOLDEN, HexFormat.of().formatHex(record(3, 4).encode(OPEN)) + "\n");
    }
    assertEquals(
        record(3, 4), write(HexFormat.of().parseHex(Files.readString(GOLDEN).strip())).last());
  }

  @Test
  void everyWholeRecordIsFoundBetweenAnyDataAndBeforeAnyTornWrite() throws IOException {
    for (int round = 0; round < 200; round++) {
      ByteArrayOutputStream segment = new ByteArrayOutputStream();
      Map<AckRecord, Integer> ends = new LinkedHashMap<>();
      for (int id = 3; id < 8; id++) {
        // The sizes put endings on both sides of the border between two reads.
        byte[] data =
            new byte[random.nextBoolean() ? random.nextInt(100) : 65_400 + random.nextInt(200)];
        random.nextBytes(data);
        segment.write(data);
        AckRecord one = record(id, random.nextInt(10) == 0 ? 100_000 : 10);
        segment.write(one.encode(OPEN));
        ends.put(one, segment.size());
      }
      int length = random.nextInt(segment.size() + 1);
      AckRecords records = write(Arrays.copyOf(segment.toByteArray(), length));
      for (Map.Entry<AckRecord, Integer> one : ends.entrySet()) {
        assertEquals(
            one.getValue() <= length ? List.of(one.getKey()) : List.of(),
            records.of(one.getKey().checkpointId()));
      }
    }
  }

  @Test
  void aDamagedRecordIsReportedAndNotPassedOver() {
    byte[] whole = record(3, 4).encode(OPEN);
    for (int at = 0; at < whole.length - AckRecord.ending(OPEN).length; at++) {
      byte[] damaged = whole.clone();
      damaged[at] ^= (byte) (1 + random.nextInt(255));
      assertThrows(IOException.class, write(damaged)::last, "byte " + at);
    }
  }

  @Test
  void stateThatHoldsTheRecordOfAnotherSegmentIsNoRecord() throws IOException {
    assertNull(write(record(3, 4).encode("segments/1-1-a1-z.acks.open.seg")).last());
  }
}
