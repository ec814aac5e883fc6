package io.cairn.storage.state.changelog;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.cairn.api.ListState;
import io.cairn.api.Serializers;
import io.cairn.api.ValueState;
import io.cairn.storage.blob.InMemoryBlobStore;
import io.cairn.storage.snapshot.CorruptSnapshotException;
import io.cairn.storage.snapshot.LocalSnapshot;
import io.cairn.storage.snapshot.RestoreRequest;
import io.cairn.storage.snapshot.SegmentUploader;
import io.cairn.storage.snapshot.SnapshotFile;
import io.cairn.storage.snapshot.SnapshotRestore;
import io.cairn.storage.snapshot.UploadSettings;
import io.cairn.storage.state.KeyedStateStore;
import io.cairn.storage.state.UploadedTask;
import io.cairn.storage.state.database.ChangelogFile;
import io.cairn.storage.state.database.StateDirectories;
import io.cairn.storage.state.database.StateResources;
import io.cairn.storage.state.database.StateSettings;
import io.cairn.storage.state.value.ChangelogSettings;
import io.cairn.storage.state.value.SnapshotRecycler;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The costs and the limits of a changelog. {@code StoreModelTest} compares its content. */
class ChangelogTest {
  private static final long DUE_BYTES = 64 << 10;

  @TempDir private Path directory;
  private final StateResources resources = StateResources.ofDefaultSizes();
  private final InMemoryBlobStore blobs = new InMemoryBlobStore();
  private final SegmentUploader uploader =
      new SegmentUploader(blobs, UploadSettings.ofBytesPerSecond(0));
  private final Map<Integer, Long> seeds = new HashMap<>();
  private Executor background = Runnable::run;
  private final ChangelogSettings limits =
      new ChangelogSettings(DUE_BYTES, () -> this.nanos, work -> background.execute(work));
  private UploadedTask task;
  private long nanos;
  private long writes;

  @BeforeEach
  void fill() throws IOException {
    uploader.start();
    task = new UploadedTask(directory.resolve("state"), settings().withChangelog(limits));
    checkpoint(0, 500);
  }

  @AfterEach
  void close() {
    task.close();
    uploader.close();
    resources.close();
  }

  private StateSettings settings() {
    return StateSettings.of(resources, 16, 0, 1);
  }

  private void checkpoint(long afterMillis, int values) throws IOException {
    for (int i = 0; i < values; i++) {
      int key = (int) (++writes % 500);
      task.put(key, writes);
      seeds.put(key, writes);
    }
    nanos += TimeUnit.MILLISECONDS.toNanos(afterMillis);
    var unused = task.checkpoint(uploader);
  }

  private void beginLogging() throws IOException {
    for (int i = 0; i < 4; i++) {
      checkpoint(20, 1);
    }
    assertTrue(logBytes() > 0);
  }

  private long logBytes() {
    return task.local.files().stream()
        .filter(SnapshotFile::isChangelog)
        .mapToLong(SnapshotFile::length)
        .sum();
  }

  private List<SnapshotFile> tables() {
    return task.local.withoutFilesAhead().files().stream()
        .filter(file -> file.name().endsWith(".sst"))
        .toList();
  }

  private String indexMagic() throws IOException {
    byte[] segment = blobs.read(UploadedTask.JOB_ROOT + "/" + task.stored.segment());
    return new String(segment, (int) task.stored.indexOffset(), 8, StandardCharsets.US_ASCII);
  }

  private void assertRestores() throws IOException {
    Path target = directory.resolve("restored-" + writes);
    var unused =
        new SnapshotRestore(blobs)
            .restore(
                new RestoreRequest(UploadedTask.JOB_ROOT, "count/0", task.stored, target, null));
    try (UploadedTask restored = new UploadedTask(target, settings())) {
      restored.assertHolds(seeds);
    }
  }

  @Test
  void aBarrierAfterSmallChangesDoesNotFlushAndUploadsLittleMoreThanThem() throws IOException {
    beginLogging();
    long fileBytes = task.store.metrics().fileBytes();
    List<SnapshotFile> tables = tables();
    for (int i = 0; i < 5; i++) {
      checkpoint(20, 2);
      assertTrue(task.stored.uploadedBytes() < 4 * UploadedTask.VALUE_BYTES, task.stored::toString);
    }
    assertEquals(fileBytes, task.store.metrics().fileBytes());
    assertEquals(tables, tables());
    assertEquals("CRNINDX2", indexMagic());
    assertRestores();
  }

  @Test
  void aSnapshotTakesOverTheLinksOfARecycledOne() throws IOException {
    beginLogging();
    Path old = task.local.directory().resolve("db");
    Object key = Files.readAttributes(old, BasicFileAttributes.class).fileKey();
    task.recycler.recycle(false);
    assertFalse(Files.exists(old));

    checkpoint(20, 2);

    Path taken = task.local.directory().resolve("db");
    assertEquals(key, Files.readAttributes(taken, BasicFileAttributes.class).fileKey());
    assertRestores();
  }

  @Test
  void aStoreThatHasFlushedOrIsClosedTakesNoLinksBack() throws IOException {
    beginLogging();
    Path before = task.local.directory().resolve("db");
    SnapshotRecycler early = task.recycler;
    checkpoint(20, 20);
    assertNull(task.recycler);
    early.recycle(false);
    assertTrue(Files.exists(before));

    beginLogging();
    task.store.close();
    task.recycler.recycle(false);
    assertTrue(Files.exists(task.local.directory().resolve("db")));
  }

  @Test
  void noCheckpointUploadsAWholeMaterialization() throws IOException {
    beginLogging();
    Set<List<SnapshotFile>> materializations = new HashSet<>();
    while (materializations.size() < 3) {
      checkpoint(20, 2);
      materializations.add(tables());
      // A slice has 8 kB, a merged file up to as much, and the manifest and the index some more.
      assertTrue(task.stored.uploadedBytes() < DUE_BYTES / 2, task.stored::toString);
      assertTrue(logBytes() > 0 && writes < 1_000);
    }
    assertRestores();
  }

  @Test
  void rareBarriersAndLargeChangesGiveTheSnapshotsOfEarlierReleases() throws IOException {
    for (int i = 0; i < 10; i++) {
      checkpoint(i < 5 ? 1_000 : 20, i < 5 ? 1 : 20);
      assertEquals("CRNINDX1", indexMagic());
      assertFalse(Files.exists(directory.resolve("state/changelog")));
    }
    beginLogging();
    checkpoint(20, 20);
    assertEquals(0, logBytes());
    assertRestores();
  }

  @Test
  void aStoreWithoutTheSettingNeverLogs() throws IOException {
    task.close();
    task = new UploadedTask(directory.resolve("older"), settings());
    for (int i = 0; i < 8; i++) {
      checkpoint(20, i == 0 ? 100 : 1);
      assertEquals("CRNINDX1", indexMagic());
    }
  }

  @Test
  void aBarrierFlushesBeforeTheChangelogPassesItsLimit() throws IOException {
    beginLogging();
    List<Runnable> stuck = new ArrayList<>();
    background = stuck::add;
    long step = 0;
    while (logBytes() + step <= limits.maxBytes()) {
      long before = logBytes();
      checkpoint(20, 7);
      step = logBytes() - before;
      assertTrue(step > 0);
    }
    assertEquals(1, stuck.size());
    stuck.get(0).run();
    checkpoint(20, 7);
    assertEquals(0, logBytes());
    assertRestores();
  }

  @Test
  void aTaskThatHasFallenIdleGetsRidOfItsChangelog() throws IOException {
    beginLogging();
    for (int i = 0; i < 30; i++) {
      checkpoint(500, 0);
    }
    assertEquals(0, logBytes());
    try (Stream<Path> kept = Files.list(directory.resolve("state/changelog/db"))) {
      assertEquals(List.of(), kept.toList());
    }
    assertRestores();
  }

  @Test
  void aChangelogThatCannotBeWrittenCostsAFlush() throws IOException {
    beginLogging();
    StateDirectories.deleteAll(directory.resolve("state/changelog"));
    checkpoint(20, 1);
    assertEquals(0, logBytes());
    checkpoint(20, 1);
    assertTrue(logBytes() > 0);
    assertRestores();
  }

  @Test
  void aWriteThatIsTooLargeForABatchIsLoggedToo() throws IOException {
    ChangelogSettings usual = new ChangelogSettings(16 << 20, () -> 0, Runnable::run);
    byte[] value = new byte[300 << 10];
    new Random(1).nextBytes(value);
    LocalSnapshot last = null;
    try (KeyedStateStore store =
        KeyedStateStore.open(directory.resolve("large"), settings().withChangelog(usual))) {
      ListState<byte[]> list = store.list("l", Serializers.bytes());
      ValueState<byte[]> one = store.value("v", Serializers.bytes());
      store.setCurrentKey(new byte[] {1});
      for (int i = 0; i < 6; i++) {
        value[0] = (byte) i;
        list.add(value);
        one.put(value);
        last = store.snapshotLocal(directory.resolve("large-" + i));
      }
    }
    assertEquals(2, last.files().stream().filter(SnapshotFile::isChangelog).count());
    try (KeyedStateStore store = KeyedStateStore.open(last.directory(), settings())) {
      store.setCurrentKey(new byte[] {1});
      assertArrayEquals(value, store.value("v", Serializers.bytes()).get());
      List<byte[]> list = store.list("l", Serializers.bytes()).get();
      assertEquals(6, list.size());
      assertArrayEquals(value, list.get(5));
    }
  }

  @Test
  void aGapOrANewerFormatIsRefused() {
    assertThrows(
        CorruptSnapshotException.class,
        () -> ChangelogFile.inOrder(List.of("db/1-8.changes", "db/10-10.changes")));
    byte[] newer = "CRNCHNG2".getBytes(StandardCharsets.US_ASCII);
    IOException refused = assertThrows(IOException.class, () -> ChangelogFile.batches("f", newer));
    assertTrue(refused.getMessage().contains("run the newer release"), refused.getMessage());
  }
}
