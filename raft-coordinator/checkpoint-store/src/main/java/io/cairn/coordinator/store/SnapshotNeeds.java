package io.cairn.coordinator.store;

import io.cairn.coordinator.protocol.snapshot.SegmentPath;
import io.cairn.coordinator.protocol.snapshot.SnapshotHandle;
import io.cairn.storage.blob.AppendingStore;
import io.cairn.storage.blob.BlobInput;
import io.cairn.storage.blob.BlobStore;
import io.cairn.storage.snapshot.Bytes;
import io.cairn.storage.snapshot.CorruptSnapshotException;
import io.cairn.storage.snapshot.SnapshotVerifier;
import io.cairn.storage.snapshot.StoredSnapshot;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/** Says what the snapshots of a checkpoint need of their segments. */
public final class SnapshotNeeds {
  private SnapshotNeeds() {}

  /** Returns a snapshot's location in the form that the readers of snapshots take. */
  public static StoredSnapshot of(SnapshotHandle handle) {
    return new StoredSnapshot(
        handle.segment().map(SegmentPath::value).orElse(""),
        handle.indexOffset(),
        handle.indexLength(),
        handle.indexCrc32c(),
        handle.segments().stream().map(SegmentPath::value).toList(),
        handle.stateBytes(),
        0,
        Bytes.copyOf(handle.inline().toArray()));
  }

  /**
   * Returns the paths of the open segments that are shorter than these snapshots need. Such a
   * segment has no trailer while it is written, or if its writer has died, so its own bytes do not
   * show that it is cut off. This method blocks.
   *
   * @param job the job's directory
   */
  public static Set<String> cutOff(BlobStore store, String job, Collection<SnapshotHandle> handles)
      throws IOException {
    Map<SegmentPath, Long> lengths = new HashMap<>();
    Set<String> cutOff = new TreeSet<>();
    for (SnapshotHandle handle : handles) {
      for (SegmentPath segment : handle.segments()) {
        String path = job + "/" + segment.value();
        if (!segment.value().contains(AppendingStore.MARK) || cutOff.contains(path)) {
          continue;
        }
        Long length = lengths.get(segment);
        if (length == null) {
          length = lengthInDoubt(store, path);
          lengths.put(segment, length);
        }
        if (length < Long.MAX_VALUE && length < needed(store, job, handle, segment)) {
          cutOff.add(path);
        }
      }
    }
    return cutOff;
  }

  /** Returns the greatest number for a segment that is finished, or is missing altogether. */
  private static long lengthInDoubt(BlobStore store, String path) throws IOException {
    try (BlobInput file = store.open(path)) {
      return SegmentCheck.hasTrailer(file) ? Long.MAX_VALUE : file.length();
    } catch (NoSuchFileException e) {
      return Long.MAX_VALUE;
    }
  }

  private static long needed(
      BlobStore store, String job, SnapshotHandle handle, SegmentPath segment) throws IOException {
    if (handle.segment().equals(Optional.of(segment))) {
      return handle.indexOffset() + handle.indexLength(); // The index follows its blocks.
    }
    try {
      return SnapshotVerifier.neededLength(store, job, of(handle), segment.value());
    } catch (CorruptSnapshotException e) {
      return 0; // The index is lost or retired, which concerns the segment that holds it.
    }
  }
}
