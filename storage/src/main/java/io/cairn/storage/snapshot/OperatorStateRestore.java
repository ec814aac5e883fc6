package io.cairn.storage.snapshot;

import io.cairn.storage.blob.BlobStore;
import java.io.IOException;
import java.nio.file.Files;

/**
 * Restores only the operator state of a snapshot, without its keyed state. After a rescale, a new
 * task may need the operator state of all old tasks but the keyed state of only a few. This class
 * is thread-safe.
 */
public final class OperatorStateRestore {

  private final BlobStore store;

  /** Creates an instance that reads from the given store. */
  public OperatorStateRestore(BlobStore store) {
    this.store = store;
  }

  /**
   * Downloads and verifies the operator state file, {@link LocalSnapshot#TASK_STATE_FILE}. The file
   * is not synced to disk.
   *
   * @param request what to restore. The file is downloaded even if the request names a local copy
   *     of the snapshot.
   * @throws CorruptSnapshotException if the stored snapshot is damaged or incomplete
   * @throws IOException if reading or writing fails
   */
  public void restore(RestoreRequest request) throws IOException {
    Files.createDirectories(request.target());
    if (request.snapshot().isInline()) {
      Files.write(
          request.target().resolve(LocalSnapshot.TASK_STATE_FILE),
          request.snapshot().inline().toByteArray());
      return;
    }
    SnapshotIndex index =
        StoredIndexes.read(store, request.jobRoot(), request.snapshot(), request.task());
    try (SegmentInputs segments = new SegmentInputs(store, request.jobRoot())) {
      BlockReader blocks = new BlockReader(segments, request.task());
      for (SnapshotIndex.StoredFile stored : index.files()) {
        if (stored.file().name().equals(LocalSnapshot.TASK_STATE_FILE)) {
          blocks.fetch(stored, request.target().resolve(LocalSnapshot.TASK_STATE_FILE));
        }
      }
    }
  }
}
