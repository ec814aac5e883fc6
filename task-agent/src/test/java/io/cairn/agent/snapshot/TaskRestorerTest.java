package io.cairn.agent.snapshot;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.cairn.agent.Directories;
import io.cairn.agent.uploads.SnapshotId;
import io.cairn.api.KeyGroupRange;
import io.cairn.api.Serializers;
import io.cairn.api.ValueState;
import io.cairn.storage.blob.InMemoryBlobStore;
import io.cairn.storage.snapshot.CorruptSnapshotException;
import io.cairn.storage.snapshot.LocalSnapshot;
import io.cairn.storage.snapshot.RestoreResult;
import io.cairn.storage.snapshot.SegmentUploader;
import io.cairn.storage.snapshot.StoredSnapshot;
import io.cairn.storage.snapshot.UploadListener;
import io.cairn.storage.snapshot.UploadRequest;
import io.cairn.storage.snapshot.UploadSettings;
import io.cairn.storage.state.KeyedStateStore;
import io.cairn.storage.state.database.StateResources;
import io.cairn.storage.state.database.StateSettings;
import io.cairn.storage.state.operator.OperatorStateStore;
import io.cairn.storage.state.value.KeyGroups;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;

class TaskRestorerTest {

  private static final int KEY_GROUPS = 16;
  private static final int KEYS = 500;

  /** With this many keys, a snapshot consists of RocksDB's files. */
  private static final int KEYS_IN_FILES = 5_000;

  @TempDir Path root;

  @Test
  void tasksAreRestoredFromTheBlobStoreAtAnotherParallelism() throws Exception {
    try (StateResources resources = new StateResources(16 << 20, 16 << 20);
        InMemoryBlobStore blobs = new InMemoryBlobStore()) {
      List<RescaledTask.OldTask> old = new ArrayList<>();
      try (SegmentUploader uploader =
          new SegmentUploader(blobs, UploadSettings.ofBytesPerSecond(0))) {
        uploader.start();
        for (int i = 0; i < 4; i++) {
          old.add(oldTask(i, 4, resources, uploader));
        }
      }
      TaskRestorer restorer =
          new TaskRestorer(LocalSnapshots.open(root.resolve("snapshots")), blobs);
      TreeMap<String, Long> found = new TreeMap<>();
      List<String> splits = new ArrayList<>();
      for (int i = 0; i < 3; i++) {
        StateSettings settings = StateSettings.of(resources, KEY_GROUPS, i, 3);
        Path target = root.resolve("new-" + i);
        var cut = new TaskRestorer.Origin(7, 31, JobPaths.root(7), false);
        long bytes =
            restorer.rescale(new RescaledTask(cut, "count/" + i, settings, i, 3, old, target));
        assertTrue(bytes > 0);
        assertFalse(Files.exists(root.resolve("new-" + i + ".parts")));
        try (KeyedStateStore store = KeyedStateStore.open(target, settings)) {
          ValueState<Long> value = store.value("v", Serializers.longs());
          store.forEachKey(
              "v", (key, group) -> found.merge(new String(key, UTF_8), value.get(), Long::sum));
          store.operatorState().getList("splits").forEach(s -> splits.add(new String(s, UTF_8)));
          assertArrayEquals(new byte[] {1}, store.operatorState().get("ended"));
        }
      }
      assertEquals(KEYS, found.size());
      found.forEach((key, value) -> assertEquals("key" + value, key));
      assertEquals(List.of("0", "1", "2", "3"), splits.stream().sorted().toList());
    }
  }

  @Test
  void whatTheBlobStoreHasLostIsRestoredFromThisDisk() throws Exception {
    LocalSnapshots local = LocalSnapshots.open(root.resolve("snapshots"));
    SnapshotId id = new SnapshotId(7, 1, 31, 2);
    Path directory = local.newDirectory(id);
    try (StateResources resources = new StateResources(16 << 20, 16 << 20);
        InMemoryBlobStore blobs = new InMemoryBlobStore()) {
      StoredSnapshot stored;
      try (SegmentUploader uploader =
          new SegmentUploader(blobs, UploadSettings.ofBytesPerSecond(0))) {
        uploader.start();
        stored = oldTask(0, 1, resources, uploader).snapshot();
      }
      Directories.delete(directory);
      Files.move(root.resolve("snapshot-0"), directory);
      local.record(id);
      blobs.deleteTree("jobs");
      TaskRestorer restorer =
          new TaskRestorer(LocalSnapshots.open(root.resolve("snapshots")), blobs);
      var cut = new TaskRestorer.Origin(7, 31, JobPaths.root(7), false);
      Path target = root.resolve("restored");
      RestoreResult result = restorer.restore(cut, 2, "count/2", stored, target);
      assertFalse(result.isStored(), "nothing can build on it");
      StateSettings settings = StateSettings.of(resources, KEY_GROUPS, 0, 1);
      try (KeyedStateStore store = KeyedStateStore.open(target, settings)) {
        AtomicInteger keys = new AtomicInteger();
        store.value("v", Serializers.longs());
        store.forEachKey("v", (key, group) -> keys.incrementAndGet());
        assertEquals(KEYS, keys.get());
      }
      assertThrows(
          CorruptSnapshotException.class,
          () -> restorer.restore(cut, 3, "count/3", stored, root.resolve("lost")));
    }
  }

  @Test
  void aCopyOfAnotherAgentsTaskSavesTheDownloadAndIsCheckedAfterAFailure() throws Exception {
    try (StateResources resources = new StateResources(16 << 20, 16 << 20);
        InMemoryBlobStore blobs = new InMemoryBlobStore();
        SegmentUploader uploader = new SegmentUploader(blobs, UploadSettings.ofBytesPerSecond(0))) {
      uploader.start();
      StoredSnapshot stored = oldTask(0, 1, KEYS_IN_FILES, resources, uploader).snapshot();
      LocalSnapshots local = LocalSnapshots.open(root.resolve("snapshots"));
      LocalMirrors mirrors = LocalMirrors.open(root.resolve("copies"), blobs, local, () -> true);
      CopyId copy = new CopyId(7, "count", 0, 1);
      long copied =
          mirrors.advance(copy, JobPaths.root(7), SnapshotHandles.toWire(stored)).fetchedBytes();
      assertTrue(copied > 0);
      TaskRestorer restorer = new TaskRestorer(local, mirrors, blobs);
      assertEquals(copied, reused(restorer, stored, "first"));

      damageAllFiles(root.resolve("copies"));
      assertEquals(copied, reused(restorer, stored, "unread"));
      restorer.distrust(2, copy);
      assertEquals(0, reused(restorer, stored, "checked"));
      assertFalse(mirrors.isRestoring(7));

      LocalMirrors full = LocalMirrors.open(root.resolve("copies"), blobs, local, () -> false);
      assertEquals(List.of(copy), full.copies());
      assertThrows(
          IOException.class,
          () -> full.advance(copy, JobPaths.root(7), SnapshotHandles.toWire(stored)));
    }
  }

  @Test
  void aSurvivorDoesNotReadItsOwnFilesAgainButANewProcessDoes() throws Exception {
    LocalSnapshots local = LocalSnapshots.open(root.resolve("snapshots"));
    SnapshotId id = new SnapshotId(7, 1, 31, 2);
    try (StateResources resources = new StateResources(16 << 20, 16 << 20);
        InMemoryBlobStore blobs = new InMemoryBlobStore();
        SegmentUploader uploader = new SegmentUploader(blobs, UploadSettings.ofBytesPerSecond(0))) {
      uploader.start();
      StoredSnapshot stored = oldTask(0, 1, KEYS_IN_FILES, resources, uploader).snapshot();
      Files.move(root.resolve("snapshot-0"), local.newDirectory(id));
      local.record(id);
      damageAllFiles(root.resolve("snapshots"));
      TaskRestorer survivor = new TaskRestorer(local, blobs);
      assertEquals(stored.stateBytes(), reused(survivor, stored, "unread"));
      TaskRestorer next = new TaskRestorer(LocalSnapshots.open(root.resolve("snapshots")), blobs);
      assertTrue(reused(next, stored, "restarted") < stored.stateBytes());
      survivor.distrust(2, new CopyId(7, "count", 0, 1));
      assertTrue(reused(survivor, stored, "failed") < stored.stateBytes());
    }
  }

  @Test
  void aSnapshotThatLacksAStateIsRestoredAtNoParallelism() throws Exception {
    try (StateResources resources = new StateResources(16 << 20, 16 << 20);
        InMemoryBlobStore blobs = new InMemoryBlobStore();
        SegmentUploader uploader = new SegmentUploader(blobs, UploadSettings.ofBytesPerSecond(0))) {
      uploader.start();
      KeyGroupRange all = oldTask(0, 1, KEYS_IN_FILES, resources, uploader).keyGroups();
      LocalSnapshot whole = LocalSnapshot.readList(root.resolve("snapshot-0"));
      LocalSnapshot lacking =
          new LocalSnapshot(
              whole.directory(),
              whole.files().stream().filter(file -> !file.name().startsWith("db/")).toList());
      var request =
          new UploadRequest(
              JobPaths.root(7), 32, 1, "a1", "count/0", lacking, null, UploadListener.NONE);
      StoredSnapshot stored = uploader.upload(request).get(60, TimeUnit.SECONDS);
      TaskRestorer restorer =
          new TaskRestorer(LocalSnapshots.open(root.resolve("snapshots")), blobs);
      var rescaled =
          new RescaledTask(
              new TaskRestorer.Origin(7, 32, JobPaths.root(7), false),
              "count/1",
              StateSettings.of(resources, KEY_GROUPS, 1, 2),
              1,
              2,
              List.of(new RescaledTask.OldTask(0, "count/0", stored, all)),
              root.resolve("rescaled"));

      for (Executable restore :
          List.<Executable>of(
              () -> reused(restorer, stored, "same"), () -> restorer.rescale(rescaled))) {
        String said = assertThrows(CorruptSnapshotException.class, restore).getMessage();
        assertTrue(said.contains("task count/0: it lacks the state v"), said);
      }
    }
  }

  private long reused(TaskRestorer restorer, StoredSnapshot stored, String target)
      throws IOException {
    var cut = new TaskRestorer.Origin(7, 31, JobPaths.root(7), false);
    return restorer.restore(cut, 2, "count/0", stored, root.resolve(target)).reusedBytes();
  }

  /** Flips a bit in each SST file, which only a check of its content can notice. */
  private static void damageAllFiles(Path directory) throws IOException {
    try (Stream<Path> files = Files.walk(directory)) {
      for (Path file : files.filter(path -> path.toString().endsWith(".sst")).toList()) {
        byte[] content = Files.readAllBytes(file);
        content[0] ^= 1;
        Files.write(file, content);
      }
    }
  }

  private RescaledTask.OldTask oldTask(
      int instance, int parallelism, StateResources resources, SegmentUploader uploader)
      throws Exception {
    return oldTask(instance, parallelism, KEYS, resources, uploader);
  }

  private RescaledTask.OldTask oldTask(
      int instance, int parallelism, int keys, StateResources resources, SegmentUploader uploader)
      throws Exception {
    StateSettings settings = StateSettings.of(resources, KEY_GROUPS, instance, parallelism);
    Path directory = root.resolve("old-" + instance);
    try (KeyedStateStore store = KeyedStateStore.open(directory, settings)) {
      ValueState<Long> value = store.value("v", Serializers.longs());
      for (long i = 0; i < keys; i++) {
        byte[] key = ("key" + i).getBytes(UTF_8);
        int group = KeyGroups.ofKey(key, KEY_GROUPS);
        if (settings.range().contains(group)) {
          store.setCurrentKey(key, group);
          value.put(i);
        }
      }
      byte[] split = Integer.toString(instance).getBytes(UTF_8);
      store
          .operatorState()
          .putList("splits", OperatorStateStore.Redistribution.SPLIT, List.of(split));
      store.operatorState().put("ended", new byte[] {1});
      String name = "count/" + instance;
      LocalSnapshot local = store.snapshotLocal(root.resolve("snapshot-" + instance));
      UploadRequest request =
          new UploadRequest(JobPaths.root(7), 31, 1, "a1", name, local, null, UploadListener.NONE);
      StoredSnapshot stored = uploader.upload(request).get(60, TimeUnit.SECONDS);
      return new RescaledTask.OldTask(instance, name, stored, settings.range());
    }
  }
}
