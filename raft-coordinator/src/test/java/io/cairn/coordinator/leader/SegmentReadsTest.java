package io.cairn.coordinator.leader;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.cairn.storage.blob.BlobOutput;
import io.cairn.storage.blob.InMemoryBlobStore;
import io.cairn.storage.blob.StoreTrouble;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class SegmentReadsTest {

  private final InMemoryBlobStore store = new InMemoryBlobStore();
  private final WatchedReads watched = new WatchedReads(store);
  private final SegmentReads reads = new SegmentReads(watched.store(), new Random(1));
  private final Map<String, Long> lengths = new HashMap<>();
  private byte[] sound;

  @BeforeEach
  void readASegment() throws IOException {
    Path golden = Path.of("../storage/src/test/resources/golden/segment-v1.hex");
    sound = HexFormat.of().parseHex(Files.readString(golden).replaceAll("\\s", ""));
  }

  @Test
  void everySegmentIsReadInItsTurnAtABoundedCostWhileNewOnesArrive() throws IOException {
    add("old", 3 * SegmentReads.MAX_PROBED);
    Set<String> old = Set.copyOf(lengths.keySet());
    for (int round = 0; round < 3; round++) {
      int before = watched.opened.size();
      assertEquals(Map.of(), round());
      int opened = watched.opened.size() - before;
      assertTrue(opened <= SegmentReads.MAX_PROBED + SegmentReads.MAX_VERIFIED, opened + " files");
      add("new" + round, SegmentReads.MAX_PROBED);
    }
    assertTrue(watched.opened.containsAll(old));
  }

  @Test
  void damageAfterAVerificationIsFoundAlthoughNewSegmentsKeepArriving() throws IOException {
    add("old", 1);
    assertEquals(Map.of(), round());
    add("new", SegmentReads.MAX_VERIFIED);
    assertEquals(Map.of(), round());
    byte[] damaged = sound.clone();
    damaged[damaged.length / 2] ^= 1;
    write("old-0", damaged);
    add("newer", 10 * SegmentReads.MAX_VERIFIED);
    assertEquals(Map.of("old-0", SegmentReads.Defect.DAMAGED), round());
  }

  @Test
  void onlyTwoOfTheLargestSegmentsAreVerifiedInARound() throws IOException {
    byte[] damaged = sound.clone();
    damaged[damaged.length / 2] ^= 1;
    for (int i = 0; i < 5; i++) {
      write("large-" + i, damaged);
      lengths.put("large-" + i, 127L << 20);
    }
    assertEquals(2, round().size());
  }

  @Test
  void aDenialCountsAtOnceAnUnknownErrorTheSecondTimeAndThrottlingNever() throws IOException {
    add("s", 4);
    watched.failures.put("s-0", new AccessDeniedException("s-0"));
    watched.failures.put("s-1", new IOException("a block is lost"));
    watched.failures.put("s-2", new IOException(StoreTrouble.THROTTLED.cause()));
    store.delete("s-3");
    assertEquals(Map.of("s-0", new SegmentReads.Defect("the store denies access: s-0")), round());
    Map<String, SegmentReads.Defect> second = round();
    assertEquals(Set.of("s-0", "s-1"), second.keySet());
    assertEquals("s-1 cannot be read: a block is lost", second.get("s-1").readError());
  }

  @Test
  void anOutageEndsTheRound() throws IOException {
    add("s", 100);
    lengths.keySet().forEach(path -> watched.failures.put(path, new IOException("timeout")));
    assertEquals(Map.of(), round());
    assertEquals(3, watched.opened.size());
  }

  private Map<String, SegmentReads.Defect> round() {
    return reads.round(lengths, Map.of());
  }

  private void add(String name, int count) throws IOException {
    for (int i = 0; i < count; i++) {
      write(name + "-" + i, sound);
    }
  }

  private void write(String path, byte[] bytes) throws IOException {
    store.delete(path);
    try (BlobOutput out = store.create(path)) {
      out.write(bytes);
    }
    lengths.put(path, (long) bytes.length);
  }
}
