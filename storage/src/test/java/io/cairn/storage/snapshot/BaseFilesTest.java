package io.cairn.storage.snapshot;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class BaseFilesTest {
  private static final UUID WRITER = new UUID(1, 2);

  @Test
  void onlyImmutableFilesThatAreStillThereAreReused() {
    SnapshotFile kept = file("db/1.sst", 10, true);
    SnapshotFile gone = file("db/2.sst", 10, true);
    SnapshotFile changing = file("db/M", 10, false);
    SnapshotIndex base =
        new SnapshotIndex(List.of(in("a", kept), in("b", gone), in("a", changing)));
    var reusable =
        BaseFiles.reusable(List.of(base), List.of(kept, changing, file("db/3.sst", 5, true)));
    assertEquals(List.of(in("a", kept)), List.copyOf(reusable.values()));
    assertTrue(BaseFiles.reusable(List.of(), List.of(kept)).isEmpty());
  }

  @Test
  void aRenamedFileIsFoundInAnyBaseButALookalikeIsNot() {
    SnapshotFile first = file("db/1.sst", 10, true);
    SnapshotFile second = file("db/2.sst", 10, true).renamedTo("db/1.sst");
    List<SnapshotIndex> bases =
        List.of(
            new SnapshotIndex(List.of(in("a", first))),
            new SnapshotIndex(List.of(in("b", second))));
    SnapshotFile once = first.renamedTo("db/7.sst");
    SnapshotFile twice = second.renamedTo("db/8.sst");
    SnapshotFile lookalike = new SnapshotFile("db/9.sst", WRITER, 10, first.crc32c(), true);
    assertEquals(
        Map.of(once, in("a", once), twice, in("b", twice)),
        BaseFiles.reusable(bases, List.of(once, twice, lookalike)));
  }

  /** A file in each of many old segments: those of the smallest are written again. */
  @Test
  void noMoreSegmentsAreReferredToThanAHandleCanName() {
    int tooMany = 7;
    List<SnapshotIndex.StoredFile> stored = new ArrayList<>();
    for (int i = 0; i < BaseFiles.MAX_SEGMENTS + tooMany; i++) {
      int length = 1000 + (i * 31) % (BaseFiles.MAX_SEGMENTS + tooMany);
      stored.add(in("segments/" + i + ".seg", file("db/" + i + ".sst", length, true)));
    }
    SnapshotIndex base = new SnapshotIndex(stored);
    List<SnapshotFile> local = stored.stream().map(SnapshotIndex.StoredFile::file).toList();
    var reusable = BaseFiles.reusable(List.of(base), local);
    assertEquals(BaseFiles.MAX_SEGMENTS, reusable.size());
    for (SnapshotFile file : local) {
      assertEquals(file.length() >= 1000 + tooMany, reusable.containsKey(file), file.toString());
    }
  }

  /** A file of two segments is written again when one of them is given up. */
  @Test
  void aFileIsReusedWholeOrNotAtAll() {
    List<SnapshotIndex.StoredFile> stored = new ArrayList<>();
    for (int i = 0; i < BaseFiles.MAX_SEGMENTS; i++) {
      stored.add(in("segments/" + i + ".seg", file("db/" + i + ".sst", 100, true)));
    }
    SnapshotFile both = file("db/both.sst", 60, true);
    stored.add(
        new SnapshotIndex.StoredFile(
            both, List.of(block("segments/0.seg", 50), block("segments/small.seg", 10))));
    List<SnapshotFile> local = stored.stream().map(SnapshotIndex.StoredFile::file).toList();
    var reusable = BaseFiles.reusable(List.of(new SnapshotIndex(stored)), local);
    assertFalse(reusable.containsKey(both));
    assertEquals(BaseFiles.MAX_SEGMENTS, reusable.size());
  }

  private static SnapshotFile file(String name, int length, boolean immutable) {
    return new SnapshotFile(name, WRITER, length, name.hashCode(), immutable);
  }

  private static SnapshotIndex.StoredFile in(String segment, SnapshotFile file) {
    return new SnapshotIndex.StoredFile(file, List.of(block(segment, (int) file.length())));
  }

  private static SnapshotIndex.Block block(String segment, int length) {
    return new SnapshotIndex.Block(segment, 17, length, 0);
  }
}
