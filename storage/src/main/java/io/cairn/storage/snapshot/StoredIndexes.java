package io.cairn.storage.snapshot;

import io.cairn.storage.blob.BlobInput;
import io.cairn.storage.blob.BlobStore;
import java.io.EOFException;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Reads snapshot indexes from the blob store and caches the most recently used ones. A snapshot's
 * <i>index</i> tells where the content of each of its files is stored. This class is thread-safe.
 */
final class StoredIndexes {

  /**
   * The maximum number of cached indexes. Each incremental upload needs the index of the task's
   * previous snapshot, so this allows one index for each task that a process can host. An index
   * needs a few KiB.
   */
  private static final int MAX_REMEMBERED = 256;

  private final BlobStore store;
  private final Map<String, SnapshotIndex> remembered =
      new LinkedHashMap<>(16, 0.75f, true) {
        @Override
        protected boolean removeEldestEntry(Map.Entry<String, SnapshotIndex> eldest) {
          return size() > MAX_REMEMBERED;
        }
      };

  StoredIndexes(BlobStore store) {
    this.store = store;
  }

  /**
   * Returns the index of a stored snapshot, after verifying its checksum. The snapshot must have
   * been uploaded, because a snapshot that is stored inline in the checkpoint's metadata has no
   * index.
   */
  SnapshotIndex get(String jobRoot, StoredSnapshot snapshot, String task) throws IOException {
    SnapshotIndex index = recall(jobRoot, snapshot);
    if (index == null) {
      index = read(store, jobRoot, snapshot, task);
      remember(jobRoot, snapshot, index);
    }
    return index;
  }

  synchronized void remember(String jobRoot, StoredSnapshot snapshot, SnapshotIndex index) {
    remembered.put(key(jobRoot, snapshot), index);
  }

  private synchronized @Nullable SnapshotIndex recall(String jobRoot, StoredSnapshot snapshot) {
    return remembered.get(key(jobRoot, snapshot));
  }

  private static String key(String jobRoot, StoredSnapshot snapshot) {
    return jobRoot + "/" + snapshot.segment() + "@" + snapshot.indexOffset();
  }

  static SnapshotIndex read(BlobStore store, String jobRoot, StoredSnapshot snapshot, String task)
      throws IOException {
    SnapshotIndex.Location location = SnapshotIndex.Location.of(snapshot);
    SnapshotIndexCodec.Decoded index = read(store, jobRoot, location, task);
    SnapshotIndex.Location parent = index.parent();
    return parent == null
        ? index.own()
        : index.with(
            read(store, jobRoot, parent, task).own().files(), origin(jobRoot, location, task));
  }

  private static SnapshotIndexCodec.Decoded read(
      BlobStore store, String jobRoot, SnapshotIndex.Location index, String task)
      throws IOException {
    SealedBytes.Origin origin = origin(jobRoot, index, task);
    byte[] bytes = new byte[index.length()];
    try (BlobInput in = store.open(origin.file())) {
      in.readFully(index.offset(), bytes, 0, bytes.length);
    } catch (NoSuchFileException | EOFException e) {
      CorruptSnapshotException corrupt = origin.corrupt(0, "is missing or too short: " + e);
      corrupt.initCause(e);
      throw corrupt;
    }
    int crc = Crc32c.of(bytes);
    if (crc != index.crc32c()) {
      throw origin.corrupt(0, "index: " + Crc32c.mismatch(index.crc32c(), crc));
    }
    return SnapshotIndexCodec.decode(bytes, origin);
  }

  private static SealedBytes.Origin origin(
      String jobRoot, SnapshotIndex.Location index, String task) {
    return new SealedBytes.Origin(jobRoot + "/" + index.segment(), index.offset(), task);
  }
}
