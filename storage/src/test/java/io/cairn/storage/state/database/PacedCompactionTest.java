package io.cairn.storage.state.database;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.cairn.storage.blob.BlobStore;
import io.cairn.storage.blob.InMemoryBlobStore;
import io.cairn.storage.snapshot.LocalSnapshot;
import io.cairn.storage.snapshot.RestoreRequest;
import io.cairn.storage.snapshot.SegmentUploader;
import io.cairn.storage.snapshot.SnapshotFile;
import io.cairn.storage.snapshot.SnapshotRestore;
import io.cairn.storage.snapshot.UploadSettings;
import io.cairn.storage.state.StateInspector;
import io.cairn.storage.state.UploadedTask;
import io.cairn.storage.state.compaction.CompactionPicker;
import io.cairn.storage.state.compaction.CompactionSettings;
import io.cairn.storage.state.compaction.Compactor;
import io.cairn.storage.state.compaction.SstFile;
import io.cairn.storage.state.value.StateMetrics;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.rocksdb.ColumnFamilyHandle;

/** Checkpoints of a state that is large compared with the unit of pacing. */
@Tag("slow")
class PacedCompactionTest {

  private static final int FILE_BYTES = 64 << 10;
  private static final int KEYS = 3000;
  private static final int ROWS_PER_CHECKPOINT = 100;

  /** More than enough checkpoints for a full compaction to begin and end. */
  private static final int MAX_CHECKPOINTS = 400;

  /**
   * The checkpoint interval while a compaction runs. Pacing gives it a rate per second, so a fast
   * machine would otherwise flush until the limit of sorted runs ends the pacing.
   */
  private static final Duration INTERVAL = Duration.ofMillis(100);

  @TempDir private Path directory;

  private final Random random = new Random(1);
  private final Map<Integer, Long> seeds = new HashMap<>();
  private final BlobStore blobs = new InMemoryBlobStore();
  private final SegmentUploader uploader =
      new SegmentUploader(blobs, UploadSettings.ofBytesPerSecond(0));
  private StateResources resources;
  private StateSettings settings;

  @BeforeEach
  void open() {
    resources = StateResources.ofDefaultSizes();
    settings = StateSettings.of(resources, 16, 0, 1).withPacedFileBytes(FILE_BYTES);
    uploader.start();
  }

  @AfterEach
  void close() {
    uploader.close();
    resources.close();
  }

  @Test
  void aFullCompactionIsUploadedOverManyCheckpoints() throws Exception {
    try (UploadedTask task = filled(settings)) {
      Set<SnapshotFile> ahead = new HashSet<>();
      long installedBytes = 0;
      for (int i = 0; installedBytes < KEYS * UploadedTask.VALUE_BYTES / 2; i++) {
        assertTrue(i < MAX_CHECKPOINTS, "no large compaction has ended");
        write(task);
        if (task.store.metrics().runningCompactions() > 0) {
          Thread.sleep(INTERVAL.toMillis());
        }
        long uploaded = task.checkpoint(uploader).uploadedBytes();
        assertTrue(uploaded < KEYS * UploadedTask.VALUE_BYTES / 2, uploaded + " bytes at once");
        installedBytes =
            task.local.withoutFilesAhead().files().stream()
                .filter(ahead::contains)
                .mapToLong(SnapshotFile::length)
                .sum();
        ahead.clear();
        ahead.addAll(ahead(task.local));
      }
      task.assertHolds(seeds);
    }
  }

  @Test
  void theMetricsCountPacedCompactions() throws IOException {
    try (UploadedTask task = filled(settings)) {
      StateMetrics metrics = StateMetrics.NONE;
      for (int i = 0; metrics.runningCompactions() == 0; i++) {
        assertTrue(i < MAX_CHECKPOINTS, "no compaction was counted");
        write(task);
        task.snapshot();
        metrics = task.store.metrics();
      }
      assertTrue(metrics.pendingCompactionBytes() > FILE_BYTES, metrics.toString());
    }
  }

  @Test
  void aSnapshotWithFilesAheadRestoresAndGoesOn() throws IOException {
    Path restored = directory.resolve("restored");
    List<SnapshotFile> ahead;
    // The store is closed while a compaction is waiting for its budget.
    try (UploadedTask task = filled(settings)) {
      for (int i = 0; ahead(task.local).isEmpty(); i++) {
        assertTrue(i < MAX_CHECKPOINTS, "nothing was uploaded ahead");
        write(task);
        task.checkpoint(uploader);
      }
      ahead = ahead(task.local);
      long all = task.local.files().stream().mapToLong(SnapshotFile::length).sum();
      assertEquals(
          all - ahead.stream().mapToLong(SnapshotFile::length).sum(), task.stored.stateBytes());
      new SnapshotRestore(blobs)
          .restore(
              new RestoreRequest(UploadedTask.JOB_ROOT, "count/0", task.stored, restored, null));
    }
    try (StateInspector inspector = StateInspector.open(restored)) {
      assertEquals(KEYS, inspector.keys("v", Integer.MAX_VALUE).size());
    }
    try (UploadedTask task = new UploadedTask(restored, settings)) {
      task.assertHolds(seeds);
      write(task);
      assertFalse(task.snapshot().files().stream().anyMatch(ahead::contains));
      task.assertHolds(seeds);
    }
  }

  @Test
  void aStateCanBeDroppedWhenItsCompactionsHaveBegun() throws Exception {
    StateSettings slow = settings.withPacedFileBytes(StateSettings.MIN_PACED_FILE_BYTES);
    try (StateDatabase database = StateDatabase.open(directory.resolve("db"), slow)) {
      ColumnFamilyHandle family = database.handle("v");
      for (int flush = 0; flush < CompactionSettings.MAX_SORTED_RUNS * 2; flush++) {
        byte[] value = new byte[100_000];
        random.nextBytes(value);
        database.db().put(family, database.writeOptions(), new byte[] {0, 1, (byte) flush}, value);
        database.flush();
      }
      long deadline = System.nanoTime() + Duration.ofSeconds(60).toNanos();
      while (SstFile.live(database.db(), "v").stream().allMatch(PacedCompactionTest::isFlushed)) {
        assertTrue(System.nanoTime() - deadline < 0, "no compaction has begun");
        Thread.onSpinWait();
      }
      assertTrue(database.drop("v"));
      assertEquals(Set.of(), database.stateHandles().keySet());
      database.db().put(database.handle("w"), database.writeOptions(), new byte[2], new byte[1]);
      database.flush();
    }
  }

  @Test
  void aRestoredStateThatGetsNoSnapshotBeginsToCompactAfterAWait() throws Exception {
    Path restored = directory.resolve("db");
    try (StateDatabase database = StateDatabase.openWithoutCompaction(restored, settings)) {
      ColumnFamilyHandle family = database.handle("v");
      for (int flush = 0; flush < CompactionSettings.MAX_SORTED_RUNS * 2; flush++) {
        byte[] value = new byte[FILE_BYTES];
        random.nextBytes(value);
        database.db().put(family, database.writeOptions(), new byte[] {0, 1, (byte) flush}, value);
        database.flush();
      }
    }
    long opened = System.nanoTime();
    try (StateDatabase database = StateDatabase.open(restored, settings)) {
      while (SstFile.live(database.db(), "v").stream().allMatch(PacedCompactionTest::isFlushed)) {
        assertTrue(System.nanoTime() - opened < 60e9, "no compaction has begun");
        LockSupport.parkNanos(1_000_000);
      }
      Duration waited = Duration.ofNanos(System.nanoTime() - opened);
      assertTrue(waited.compareTo(Compactor.FIRST_SNAPSHOT_WAIT) >= 0, "began after " + waited);
    }
  }

  private static boolean isFlushed(SstFile file) {
    return file.level() == 0 && !file.compacting();
  }

  @Test
  void withoutPacingNoFileLiesDeeperThanOlderReleasesLook() throws Exception {
    assertEquals(6, levelAfterFullCompaction(settings.withPacedFileBytes(0), "unpaced"));
    assertEquals(CompactionPicker.LEVELS - 1, levelAfterFullCompaction(settings, "paced"));
    // A savepoint of a paced state can still be restored where pacing is not allowed yet.
    StateSettings unpaced = settings.withPacedFileBytes(0);
    try (StateDatabase database = StateDatabase.open(directory.resolve("paced"), unpaced)) {
      assertEquals(1, database.db().get(database.handle("v"), new byte[] {0, 1})[0]);
    }
  }

  private int levelAfterFullCompaction(StateSettings with, String name) throws Exception {
    try (StateDatabase database = StateDatabase.open(directory.resolve(name), with)) {
      ColumnFamilyHandle family = database.handle("v");
      database.db().put(family, database.writeOptions(), new byte[] {0, 1}, new byte[] {1});
      database.flush();
      database.db().compactRange(family);
      return SstFile.live(database.db(), "v").get(0).level();
    }
  }

  private UploadedTask filled(StateSettings with) throws IOException {
    UploadedTask task = new UploadedTask(directory.resolve("state"), with);
    for (int key = 0; key < KEYS; key++) {
      put(task, key);
    }
    task.checkpoint(uploader);
    return task;
  }

  private void write(UploadedTask task) {
    for (int row = 0; row < ROWS_PER_CHECKPOINT; row++) {
      put(task, random.nextInt(KEYS));
    }
  }

  private void put(UploadedTask task, int key) {
    long seed = random.nextLong();
    seeds.put(key, seed);
    task.put(key, seed);
  }

  private static List<SnapshotFile> ahead(LocalSnapshot snapshot) {
    return snapshot.files().stream()
        .skip(snapshot.withoutFilesAhead().files().size())
        .filter(SnapshotFile::immutable)
        .toList();
  }
}
