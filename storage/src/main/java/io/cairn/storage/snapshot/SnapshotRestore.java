package io.cairn.storage.snapshot;

import io.cairn.storage.blob.BlobStore;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.atomic.LongAdder;
import java.util.stream.Stream;

/** Restores the files of a stored snapshot into a local directory. This class is thread-safe. */
public final class SnapshotRestore {

  private final BlobStore store;

  /** Creates an instance that reads from the given store. */
  public SnapshotRestore(BlobStore store) {
    this.store = store;
  }

  /**
   * Restores a snapshot, several files at a time. It verifies the checksum of every downloaded
   * piece and of every whole file.
   *
   * <p>The list of the restored files is written durably. The files themselves are not synced,
   * because that would make the restore as slow as the disk. This is safe because the blob store
   * still has the files. Also, after a restart of the process, each local file is checked against
   * the checksum in the list before it is reused.
   *
   * @throws CorruptSnapshotException if the stored snapshot is damaged or incomplete
   * @throws IOException if reading or writing fails. The target directory must then be discarded.
   */
  public RestoreResult restore(RestoreRequest request) throws IOException {
    return restore(request, LocalFiles.NONE);
  }

  /**
   * Works like {@link #restore(RestoreRequest)}, but also takes files from {@code nearby} instead
   * of downloading them.
   */
  public RestoreResult restore(RestoreRequest request, LocalFiles nearby) throws IOException {
    Path target = request.target();
    Files.createDirectories(target);
    try (Stream<Path> present = Files.list(target)) {
      if (present.findAny().isPresent()) {
        throw new IOException("cannot restore into " + target + ": it is not empty");
      }
    }
    RestoreResult result =
        request.snapshot().isInline() ? restoreInline(request) : restoreSegments(request, nearby);
    result.local().syncDirectories();
    result.local().writeList();
    return result;
  }

  private static RestoreResult restoreInline(RestoreRequest request) throws IOException {
    byte[] content = request.snapshot().inline().toByteArray();
    String name = LocalSnapshot.TASK_STATE_FILE;
    DurableFiles.write(request.target().resolve(name), content);
    SnapshotFile file =
        new SnapshotFile(name, new UUID(0, 0), content.length, Crc32c.of(content), false);
    return new RestoreResult(
        new LocalSnapshot(request.target(), List.of(file)), 0, content.length, true);
  }

  private RestoreResult restoreSegments(RestoreRequest request, LocalFiles nearby)
      throws IOException {
    SnapshotIndex index =
        StoredIndexes.read(store, request.jobRoot(), request.snapshot(), request.task());
    // The outputs of compactions that had not ended are of no use to a restored state.
    List<SnapshotIndex.StoredFile> needed =
        index.files().stream()
            .takeWhile(stored -> !stored.file().name().equals(LocalSnapshot.AHEAD_MARKER))
            .toList();
    Path named = request.localCopy();
    LocalFiles copy =
        named == null
            ? nearby
            : LocalFiles.firstOf(List.of(LocalFiles.ofSnapshot(named, false), nearby));
    LongAdder reused = new LongAdder();
    LongAdder fetched = new LongAdder();
    for (SnapshotIndex.StoredFile stored : needed) {
      Path parent = request.target().resolve(stored.file().name()).getParent();
      if (parent != null) {
        Files.createDirectories(parent);
      }
    }
    try (SegmentInputs segments = new SegmentInputs(store, request.jobRoot())) {
      ParallelFiles.forEach(
          needed,
          () -> {
            BlockReader blocks = new BlockReader(segments, request.task());
            return stored -> place(request, copy, blocks, stored, reused, fetched);
          });
    }
    List<SnapshotFile> files = needed.stream().map(SnapshotIndex.StoredFile::file).toList();
    return new RestoreResult(
        new LocalSnapshot(request.target(), files), reused.sum(), fetched.sum(), true);
  }

  /**
   * Restores one file. It is taken from the snapshot's copy on the local disk if possible, and
   * otherwise from the blob store.
   */
  private static void place(
      RestoreRequest request,
      LocalFiles copy,
      BlockReader blocks,
      SnapshotIndex.StoredFile stored,
      LongAdder reused,
      LongAdder fetched)
      throws IOException {
    SnapshotFile file = stored.file();
    Path target = request.target().resolve(file.name());
    if (copy.place(file, target)) {
      reused.add(file.length());
    } else {
      blocks.fetch(stored, target);
      fetched.add(file.length());
    }
  }

  /**
   * Restores a snapshot entirely from a local copy. This is used when the blob store has lost the
   * snapshot.
   *
   * @param target the directory to restore into, which must be empty or not exist
   * @throws CorruptSnapshotException if the copy is damaged
   */
  public static RestoreResult restoreCopy(LocalSnapshot whole, Path target) throws IOException {
    LocalSnapshot copy = whole.withoutFilesAhead();
    Files.createDirectories(target);
    for (SnapshotFile file : copy.files()) {
      Path to = target.resolve(file.name());
      Path parent = to.getParent();
      if (parent != null) {
        Files.createDirectories(parent);
      }
      if (copy.isInMemory()) {
        DurableFiles.write(to, copy.content().toByteArray());
      } else if (!LocalCopy.of(copy).place(file, to)) {
        String source = copy.directory().resolve(file.name()).toString();
        throw new CorruptSnapshotException(source, 0, "", "it is missing or damaged");
      }
    }
    LocalSnapshot placed = new LocalSnapshot(target, copy.files());
    placed.syncDirectories();
    placed.writeList();
    return new RestoreResult(placed, copy.stateBytes(), 0, false);
  }
}
