package io.cairn.coordinator.leader.store;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.cairn.coordinator.leader.WatchedReads;
import io.cairn.storage.blob.BlobOutput;
import io.cairn.storage.blob.InMemoryBlobStore;
import io.cairn.storage.blob.StoreTrouble;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class FileReadsTest {

  private final InMemoryBlobStore store = new InMemoryBlobStore();
  private final WatchedReads watched = new WatchedReads(store);
  private final FileReads reads =
      new FileReads(watched.store(), new Random(1), FileReads.VERIFIED_BYTES);
  private final Set<String> needed = new HashSet<>();
  private byte[] sound;

  @BeforeEach
  void readASegment() throws IOException {
    Path golden = Path.of("../storage/src/test/resources/golden/segment-v1.hex");
    sound = HexFormat.of().parseHex(Files.readString(golden).replaceAll("\\s", ""));
  }

  @Test
  void everySegmentIsReadInItsTurnAtABoundedCostWhileNewOnesArrive() throws IOException {
    add("old", 3 * FileReads.MAX_PROBED);
    Set<String> old = Set.copyOf(needed);
    for (int round = 0; round < 3; round++) {
      int before = watched.opened.size();
      assertEquals(Map.of(), round());
      int opened = watched.opened.size() - before;
      assertTrue(opened <= FileReads.MAX_PROBED + FileReads.MAX_VERIFIED, opened + " files");
      add("new" + round, FileReads.MAX_PROBED);
    }
    assertTrue(watched.opened.containsAll(old));
  }

  @Test
  void damageAfterAVerificationIsFoundAlthoughNewSegmentsKeepArriving() throws IOException {
    add("old", 1);
    assertEquals(Map.of(), round());
    add("new", FileReads.MAX_VERIFIED);
    assertEquals(Map.of(), round());
    byte[] damaged = sound.clone();
    damaged[damaged.length / 2] ^= 1;
    write("old-0", damaged);
    add("newer", 10 * FileReads.MAX_VERIFIED);
    assertEquals(Map.of("old-0", FileReads.damaged("old-0")), round());
  }

  @Test
  void onlyTwoOfTheLargestSegmentsAreVerifiedInARound() throws IOException {
    byte[] damaged = sound.clone();
    damaged[damaged.length / 2] ^= 1;
    for (int i = 0; i < 5; i++) {
      write("large-" + i, damaged);
    }
    FileReads small = new FileReads(store, new Random(1), sound.length + 1);
    assertEquals(2, small.round(needed, Map.of()).size());
  }

  @Test
  void aDenialCountsAtOnceAnUnknownErrorTheSecondTimeAndThrottlingNever() throws IOException {
    add("s", 4);
    watched.failures.put("s-0", new AccessDeniedException("s-0"));
    watched.failures.put("s-1", new IOException("a block is lost"));
    watched.failures.put("s-2", StoreTrouble.THROTTLED.marking(new IOException("slow down")));
    store.delete("s-3");
    assertEquals(Map.of("s-0", "the store denies access: s-0"), round());
    Map<String, String> second = round();
    assertEquals(Set.of("s-0", "s-1"), second.keySet());
    assertEquals("s-1 cannot be read: a block is lost", second.get("s-1"));
  }

  @Test
  void knownDefectsAreReadAtABoundedCostAndDelayNoOtherFile() throws IOException {
    add("archived", 200);
    add("lost", 10);
    Map<String, String> known = new HashMap<>();
    for (String path : needed) {
      known.put(path, "known");
      watched.failures.put(
          path, path.startsWith("lost") ? new IOException("no") : new AccessDeniedException(path));
    }
    write("cut", new byte[3]);
    Map<String, String> defects = reads.round(needed, known);
    assertEquals(needed, defects.keySet());
    assertTrue(watched.opened.size() <= FileReads.MAX_VERIFIED + 1, watched.opened::toString);

    watched.failures.clear();
    for (int round = 0; round <= needed.size() / FileReads.MAX_VERIFIED; round++) {
      defects = reads.round(needed, defects);
    }
    assertEquals(Set.of("cut"), defects.keySet());
  }

  @Test
  void aJarIsComparedWithTheHashInItsName() throws IOException {
    String ofAbc = "ba7816bf8f01cfea414140de5dae2223b00361a396177a9cb410ff61f20015ad";
    String library = "libraries/" + ofAbc + "-7.jar";
    write("jars/" + ofAbc + ".jar", new byte[] {'a', 'b', 'c'});
    write(library, new byte[] {'a', 'b', 'd'});
    needed.add("jars/0.jar");
    assertEquals(
        Map.of(library, FileReads.damaged(library), "jars/0.jar", FileReads.missing("jars/0.jar")),
        round());
  }

  @Test
  void anOutageEndsTheRound() throws IOException {
    add("s", 100);
    needed.forEach(path -> watched.failures.put(path, new IOException("timeout")));
    assertEquals(Map.of(), round());
    assertEquals(3, watched.opened.size());
  }

  private Map<String, String> round() {
    return reads.round(needed, Map.of());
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
    needed.add(path);
  }
}
