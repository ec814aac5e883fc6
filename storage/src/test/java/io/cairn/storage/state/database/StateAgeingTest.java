package io.cairn.storage.state.database;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.cairn.api.Serializers;
import io.cairn.api.SpanState;
import io.cairn.storage.snapshot.LocalSnapshot;
import io.cairn.storage.snapshot.SnapshotFile;
import io.cairn.storage.state.KeyedStateStore;
import io.cairn.storage.state.Trees;
import io.cairn.storage.state.UploadedTask;
import io.cairn.storage.state.compaction.CompactionPicker;
import io.cairn.storage.state.compaction.DeletedRows;
import io.cairn.storage.state.compaction.RunLimits;
import io.cairn.storage.state.compaction.SstFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.rocksdb.ColumnFamilyHandle;
import org.rocksdb.FlushOptions;
import org.rocksdb.RocksDB;

/** What a task's state costs must depend on its rows, and not on its history. */
@Tag("slow")
class StateAgeingTest {

  private static final int KEYS = 1500;

  /** With this unit of pacing, a state of {@link #KEYS} values has a compactor. */
  private static final int PACED = 128 << 10;

  /** With this unit, RocksDB compacts the same state. */
  private static final int UNPACED = 1 << 20;

  @TempDir private Path directory;

  private final StateResources resources = StateResources.ofDefaultSizes();
  private final StateSettings settings = StateSettings.of(resources, 16, 0, 1);
  private final Map<Integer, Long> seeds = new HashMap<>();
  private final Random random = new Random(1);
  private int snapshots;

  @AfterEach
  void close() {
    resources.close();
  }

  @Test
  void theManifestStaysSmallAndEachOfItsSuccessorsRestores() throws IOException {
    try (UploadedTask task = filled("state", settings, 30)) {
      String newest = "";
      for (int manifests = 0, i = 0; manifests < 4; i++) {
        assertTrue(i < 200, "RocksDB has begun only " + manifests + " manifests");
        put(task, random.nextInt(30));
        SnapshotFile manifest = manifest(task.snapshot());
        assertTrue(manifest.length() < 10_000, manifest.toString());
        if (!manifest.name().equals(newest)) {
          newest = manifest.name();
          Trees.copy(task.local.directory(), directory.resolve("restored-" + ++manifests));
          try (var restored =
              new UploadedTask(directory.resolve("restored-" + manifests), settings)) {
            restored.assertHolds(seeds);
          }
        }
      }
    }
  }

  @Test
  void aManifestThatHasGrownUnderAnOlderReleaseIsSmallAfterARestore() throws Exception {
    try (UploadedTask task = filled("old", settings, 30)) {
      Trees.copy(task.snapshot().directory(), directory.resolve("aged"));
    }
    Path database = StateDirectories.database(directory.resolve("aged"));
    DatabaseOptions older =
        DatabaseOptions.of(settings, CompactionPicker.LEVELS, new RunLimits(false, 0));
    older.db().setMaxManifestFileSize(1L << 30);
    List<ColumnFamilyHandle> handles = new ArrayList<>();
    var families = older.families(database, Optional.empty());
    try (FlushOptions flushing = new FlushOptions();
        RocksDB db = RocksDB.open(older.db(), database.toString(), families, handles)) {
      // The manifest records the first and the last key of each file.
      byte[] key = new byte[10_000];
      for (int flush = 0; flush < 20; flush++) {
        db.delete(handles.get(1), key);
        db.flush(flushing, handles.get(1));
      }
      db.compactRange(handles.get(1));
      assertTrue(db.getLiveFiles(false).manifestFileSize > 400_000);
      handles.forEach(ColumnFamilyHandle::close);
    }
    older.close();
    try (UploadedTask task = new UploadedTask(directory.resolve("aged"), settings)) {
      task.assertHolds(seeds);
      assertTrue(manifest(task.snapshot()).length() < 4_000, task.local.files().toString());
    }
  }

  @ParameterizedTest
  @ValueSource(ints = {PACED, UNPACED})
  void deletedRowsLeaveTheFilesWithoutFurtherWrites(int fileBytes) throws IOException {
    try (UploadedTask task = filled("state", settings.withPacedFileBytes(fileBytes), KEYS)) {
      task.snapshot();
      for (int key = 50; key < KEYS; key++) {
        delete(task, key);
      }
      snapshotUntil(task.store, snapshot -> sstBytes(snapshot) < 100 * UploadedTask.VALUE_BYTES);
      task.assertHolds(seeds);
    }
  }

  @ParameterizedTest
  @ValueSource(ints = {PACED, UNPACED})
  void expiredWindowsLeaveTheFilesWithoutFurtherWrites(int fileBytes) throws IOException {
    StateSettings with = settings.withPacedFileBytes(fileBytes);
    try (KeyedStateStore store = KeyedStateStore.open(directory.resolve("state"), with)) {
      SpanState<Long, byte[]> windows = store.spans("w", Serializers.longs(), Serializers.bytes());
      for (int key = 0; key < KEYS; key++) {
        byte[] value = new byte[UploadedTask.VALUE_BYTES];
        random.nextBytes(value);
        store.setCurrentKey(ByteBuffer.allocate(Integer.BYTES).putInt(key).array());
        windows.put(key < 50 ? 2 : 1, 0L, value);
      }
      snapshotUntil(store, snapshot -> sstBytes(snapshot) > KEYS * UploadedTask.VALUE_BYTES);
      for (int key = 0; key < KEYS; key++) {
        store.setCurrentKey(ByteBuffer.allocate(Integer.BYTES).putInt(key).array());
        windows.forgetBefore(2);
      }
      snapshotUntil(store, snapshot -> sstBytes(snapshot) < 100 * UploadedTask.VALUE_BYTES);
      assertEquals(50, store.countKeys("w"));
    }
  }

  @Test
  void aFewDeletedRowsStayUntilTheirFilesAreOld() throws IOException {
    StateSettings paced = settings.withPacedFileBytes(PACED);
    Set<String> before;
    try (UploadedTask task = filled("state", paced, KEYS)) {
      task.snapshot();
      delete(task, 7);
      before = sstNames(task.snapshot());
      for (int i = 0; i < 3 * DeletedRows.SNAPSHOTS_PER_CHECK; i++) {
        assertEquals(before, sstNames(task.snapshot()));
      }
      Trees.copy(task.local.directory(), directory.resolve("old"));
    }
    Instant written = Instant.now().minus(DeletedRows.MAX_AGE).minusSeconds(60);
    for (String name : before) {
      Files.setLastModifiedTime(directory.resolve("old").resolve(name), FileTime.from(written));
    }
    try (UploadedTask task = new UploadedTask(directory.resolve("old"), paced)) {
      snapshotUntil(
          task.store,
          snapshot -> sstNames(snapshot).stream().filter(before::contains).count() <= 1);
      task.assertHolds(seeds);
    }
  }

  @ParameterizedTest
  @ValueSource(ints = {(int) StateSettings.MIN_PACED_FILE_BYTES, UNPACED})
  void aTaskThatInheritsManyFlushedFilesCanWriteAtOnce(int fileBytes) throws Exception {
    StateSettings with = settings.withPacedFileBytes(fileBytes);
    Path merged = directory.resolve("merged");
    // Level 0 holds 108 files, as after a scale-in from 12 tasks with 9 flushed files each.
    try (StateDatabase database = StateDatabase.openWithoutCompaction(merged, with)) {
      for (int flush = 0; flush < 108; flush++) {
        flushRow(database, flush);
      }
    }
    try (StateDatabase database = StateDatabase.open(merged, with)) {
      assertEquals(0, database.db().getLongProperty("rocksdb.is-write-stopped"));
      assertEquals(0, database.db().getLongProperty("rocksdb.actual-delayed-write-rate"));
      assertFalse(Files.readString(merged.resolve("LOG")).contains("Stopping writes"));
      long deadline = System.nanoTime() + Duration.ofSeconds(60).toNanos();
      while (database.db().getOptions(database.handle("v")).level0StopWritesTrigger() > 108) {
        assertTrue(System.nanoTime() - deadline < 0, "the usual limits have not returned");
        database.collectFiles().linkInto(directory.resolve("snapshot-" + ++snapshots));
      }
      assertTrue(SstFile.live(database.db(), "v").stream().anyMatch(file -> file.level() > 0));
    }
  }

  private void flushRow(StateDatabase database, int row) throws Exception {
    byte[] value = new byte[UploadedTask.VALUE_BYTES];
    random.nextBytes(value);
    byte[] key = {0, 1, (byte) row};
    database.db().put(database.handle("v"), database.writeOptions(), key, value);
    database.flush();
  }

  private void snapshotUntil(KeyedStateStore store, Predicate<LocalSnapshot> wanted)
      throws IOException {
    long deadline = System.nanoTime() + Duration.ofSeconds(60).toNanos();
    while (true) {
      LocalSnapshot snapshot = store.snapshotLocal(directory.resolve("snapshot-" + ++snapshots));
      StateDirectories.deleteAll(snapshot.directory());
      if (wanted.test(snapshot)) {
        return;
      }
      assertTrue(System.nanoTime() - deadline < 0, () -> "the files stay: " + snapshot.files());
    }
  }

  private UploadedTask filled(String name, StateSettings with, int keys) throws IOException {
    UploadedTask task = new UploadedTask(directory.resolve(name), with);
    for (int key = 0; key < keys; key++) {
      put(task, key);
    }
    return task;
  }

  private void put(UploadedTask task, int key) {
    long seed = random.nextLong();
    seeds.put(key, seed);
    task.put(key, seed);
  }

  private void delete(UploadedTask task, int key) {
    seeds.remove(key);
    task.delete(key);
  }

  private static SnapshotFile manifest(LocalSnapshot snapshot) {
    return snapshot.files().stream()
        .filter(file -> file.name().contains("MANIFEST"))
        .findFirst()
        .orElseThrow();
  }

  private static long sstBytes(LocalSnapshot snapshot) {
    return snapshot.files().stream()
        .filter(SnapshotFile::immutable)
        .mapToLong(SnapshotFile::length)
        .sum();
  }

  private static Set<String> sstNames(LocalSnapshot snapshot) {
    return snapshot.files().stream()
        .filter(SnapshotFile::immutable)
        .map(SnapshotFile::name)
        .collect(Collectors.toSet());
  }
}
