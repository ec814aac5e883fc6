package io.cairn.storage.state.database;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.cairn.storage.blob.BlobStore;
import io.cairn.storage.blob.InMemoryBlobStore;
import io.cairn.storage.snapshot.RestoreRequest;
import io.cairn.storage.snapshot.SegmentUploader;
import io.cairn.storage.snapshot.SnapshotRestore;
import io.cairn.storage.snapshot.StoredSnapshot;
import io.cairn.storage.snapshot.UploadSettings;
import io.cairn.storage.state.UploadedTask;
import io.cairn.storage.state.compaction.Compaction;
import io.cairn.storage.state.compaction.FamilyClip;
import io.cairn.storage.state.compaction.SstFile;
import io.cairn.storage.state.rescale.RescaleRequest;
import io.cairn.storage.state.rescale.StatePart;
import io.cairn.storage.state.rescale.StateRescale;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What a rescale from two tasks to three and back rewrites and uploads. */
@Tag("slow")
class RescaleUploadTest {

  private static final int FILE_BYTES = 64 << 10;
  private static final int KEYS = 6000;
  private static final long STATE_BYTES = (long) KEYS * UploadedTask.VALUE_BYTES;

  @TempDir private Path directory;

  private final Random random = new Random(1);
  private final Map<Integer, Long> seeds = new HashMap<>();
  private final BlobStore blobs = new InMemoryBlobStore();
  private final SegmentUploader uploader =
      new SegmentUploader(blobs, UploadSettings.ofBytesPerSecond(0));
  private StateResources resources;
  private List<UploadedTask> tasks = new ArrayList<>();
  private int directories;

  /** Gives each of two tasks a large old run, and a small newer run that spans all its keys. */
  @BeforeEach
  void fill() throws Exception {
    resources = StateResources.ofDefaultSizes();
    uploader.start();
    for (int instance = 0; instance < 2; instance++) {
      Path state = newDirectory();
      StateSettings settings = settings(instance, 2);
      write(state, settings, 1, 40);
      write(state, settings, 60, 39);
      tasks.add(new UploadedTask(state, settings));
    }
    var unused = checkpoint();
  }

  private void write(Path state, StateSettings settings, int everyKeys, int level)
      throws Exception {
    try (UploadedTask task = new UploadedTask(state, settings)) {
      for (int key = 0; key < KEYS; key += everyKeys) {
        if (task.owns(key)) {
          seeds.put(key, random.nextLong());
          task.put(key, seeds.get(key));
        }
      }
      task.store.snapshotLocal(newDirectory());
    }
    try (StateDatabase database =
        StateDatabase.openWithoutCompaction(StateDirectories.database(state), settings)) {
      List<String> flushed =
          SstFile.live(database.db(), "v").stream()
              .filter(file -> file.level() == 0)
              .map(SstFile::name)
              .toList();
      new Compaction(flushed, level, FILE_BYTES).run(database.db(), database.handle("v"));
    }
  }

  @AfterEach
  void close() {
    tasks.forEach(UploadedTask::close);
    uploader.close();
    resources.close();
  }

  @Test
  void leftoversAreClippedWhileTasksRunSoThatTheNextRescaleUploadsAlmostNothing() throws Exception {
    rescale(3, true);
    long uploaded = 0;
    long deadline = System.nanoTime() + Duration.ofMinutes(2).toNanos();
    do {
      assertTrue(System.nanoTime() - deadline < 0, "the leftovers are still there");
      uploaded += checkpoint(true);
    } while (hasLeftovers());
    assertTrue(uploaded < STATE_BYTES / 3, uploaded + " bytes for the clipping");
    rescale(2, false);
    uploaded = checkpoint();
    assertTrue(uploaded < FILE_BYTES, uploaded + " bytes");
    rescale(1, false);
    tasks.get(0).assertHolds(seeds);
  }

  @Test
  void aRescaleThatFindsLeftoversRewritesOnlyTheFilesAtTheEdges() throws Exception {
    rescale(3, false);
    long uploaded = checkpoint();
    assertTrue(uploaded < FILE_BYTES, uploaded + " bytes");
    rescale(2, false);
    uploaded = checkpoint();
    assertTrue(uploaded < STATE_BYTES / 6, uploaded + " bytes");
    rescale(1, false);
    tasks.get(0).assertHolds(seeds);
  }

  @Test
  void anOldTaskThatTheBlobStoreHasLostIsUploadedAgain() throws Exception {
    StoredSnapshot lost = tasks.get(0).stored;
    rescale(1, false);
    blobs.delete(UploadedTask.JOB_ROOT + "/" + lost.segment());
    StoredSnapshot next = tasks.get(0).checkpoint(uploader);
    assertEquals(List.of(), next.segments().stream().filter(lost.segment()::equals).toList());
    assertTrue(next.uploadedBytes() < STATE_BYTES * 2 / 3, "the other old task is still reused");
  }

  private long checkpoint() throws IOException {
    return checkpoint(false);
  }

  /** Returns the uploaded bytes. Those of indexes and manifests can be left out. */
  private long checkpoint(boolean onlySstFiles) throws IOException {
    long bytes = 0;
    for (UploadedTask task : tasks) {
      StoredSnapshot stored = task.checkpoint(uploader);
      bytes += stored.uploadedBytes();
      if (onlySstFiles) {
        bytes -= stored.indexLength();
        bytes -= task.local.files().stream().mapToLong(f -> f.immutable() ? 0 : f.length()).sum();
      }
    }
    return bytes;
  }

  private boolean hasLeftovers() throws IOException {
    for (UploadedTask task : tasks) {
      try (StateDatabase database =
          StateDatabase.openWithoutCompaction(
              StateDirectories.database(restore(task.stored)), task.settings)) {
        if (FamilyClip.hasLeftovers(SstFile.live(database.db(), "v"), task.settings.range())) {
          return true;
        }
      }
    }
    return false;
  }

  /** Restores the last checkpoint at another parallelism. Only paced tasks clip while they run. */
  private void rescale(int parallelism, boolean paced) throws IOException {
    List<UploadedTask> old = tasks;
    old.forEach(UploadedTask::close);
    tasks = new ArrayList<>();
    for (int instance = 0; instance < parallelism; instance++) {
      StateSettings settings = settings(instance, parallelism);
      List<StatePart> parts = new ArrayList<>();
      for (UploadedTask task : old) {
        parts.add(new StatePart(restore(task.stored), task.settings.range()));
      }
      Path target = newDirectory();
      StateRescale.assemble(new RescaleRequest(target, settings, instance, parallelism, parts));
      UploadedTask task =
          new UploadedTask(target, paced ? settings : settings.withPacedFileBytes(0));
      task.rescaledFrom = old.stream().map(one -> one.stored).toList();
      tasks.add(task);
    }
  }

  private Path restore(StoredSnapshot stored) throws IOException {
    Path target = newDirectory();
    new SnapshotRestore(blobs)
        .restore(new RestoreRequest(UploadedTask.JOB_ROOT, "count/0", stored, target, null));
    return target;
  }

  private StateSettings settings(int instance, int parallelism) {
    return StateSettings.of(resources, 128, instance, parallelism).withPacedFileBytes(FILE_BYTES);
  }

  private Path newDirectory() {
    return directory.resolve("d" + directories++);
  }
}
