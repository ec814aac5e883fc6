package io.cairn.storage.state;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.cairn.api.Serializers;
import io.cairn.api.ValueState;
import io.cairn.storage.snapshot.LocalSnapshot;
import io.cairn.storage.snapshot.SegmentUploader;
import io.cairn.storage.snapshot.StoredSnapshot;
import io.cairn.storage.snapshot.UploadListener;
import io.cairn.storage.snapshot.UploadRequest;
import io.cairn.storage.state.database.StateSettings;
import io.cairn.storage.state.value.KeyGroups;
import io.cairn.storage.state.value.SnapshotRecycler;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Random;

/** A task with one state of incompressible values, whose snapshots are uploaded. */
public final class UploadedTask implements AutoCloseable {

  public static final String JOB_ROOT = "jobs/7";
  public static final int VALUE_BYTES = 1000;

  public final KeyedStateStore store;
  public final StateSettings settings;
  private final Path directory;
  private final ValueState<byte[]> values;
  private int checkpoints;
  public LocalSnapshot local;
  public SnapshotRecycler recycler;
  public StoredSnapshot stored;
  public List<StoredSnapshot> rescaledFrom = List.of();

  public UploadedTask(Path directory, StateSettings settings) throws IOException {
    this.directory = directory;
    this.settings = settings;
    this.store = KeyedStateStore.open(directory, settings);
    this.values = store.value("v", Serializers.bytes());
  }

  public boolean owns(int key) {
    return settings.range().contains(KeyGroups.ofKey(bytes(key), settings.keyGroups()));
  }

  /** Writes the value that a seed stands for. */
  public void put(int key, long seed) {
    store.setCurrentKey(bytes(key));
    values.put(value(seed));
  }

  public void delete(int key) {
    store.setCurrentKey(bytes(key));
    values.clear();
  }

  /** Checks that the task has exactly its share of the keys, each with the value of its seed. */
  public void assertHolds(Map<Integer, Long> seeds) {
    assertEquals(seeds.keySet().stream().filter(this::owns).count(), store.countKeys("v"));
    seeds.forEach(
        (key, seed) -> {
          if (owns(key)) {
            store.setCurrentKey(bytes(key));
            assertArrayEquals(value(seed), values.get(), "key " + key);
          }
        });
  }

  public LocalSnapshot snapshot() throws IOException {
    String name = directory.getFileName() + "-snapshot-" + ++checkpoints;
    PendingSnapshot pending = store.beginSnapshot(directory.resolveSibling(name));
    local = pending.finish();
    recycler = pending.recycler();
    return local;
  }

  /** Returns the request to upload a new snapshot that builds on the previous one. */
  UploadRequest request() throws IOException {
    LocalSnapshot files = snapshot();
    return new UploadRequest(
        JOB_ROOT, checkpoints, 1, "a1", "count/0", files, stored, UploadListener.NONE);
  }

  public StoredSnapshot checkpoint(SegmentUploader uploader) throws IOException {
    stored = uploader.upload(request(), rescaledFrom).join();
    rescaledFrom = List.of();
    return stored;
  }

  private static byte[] bytes(int key) {
    return ByteBuffer.allocate(Integer.BYTES).putInt(key).array();
  }

  private static byte[] value(long seed) {
    byte[] value = new byte[VALUE_BYTES];
    new Random(seed).nextBytes(value);
    return value;
  }

  @Override
  public void close() {
    store.close();
  }
}
