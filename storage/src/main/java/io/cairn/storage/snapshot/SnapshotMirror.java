package io.cairn.storage.snapshot;

import io.cairn.storage.blob.BlobStore;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A local directory that mirrors the immutable files of one task's newest snapshot. Successive
 * snapshots share most of those files, so the mirror downloads only what the task has uploaded
 * since the last mirrored snapshot. A restore links the mirrored files, and downloads only the
 * snapshot's small mutable files.
 *
 * <p>Each file is stored under a name that contains its {@linkplain SnapshotFile#contentId
 * identity}, length and checksum. An outdated mirror therefore merely lacks files, and can never
 * supply a wrong one. The directory has no index of its files, and is not synced to the disk.
 * Instead, a file that this process has not downloaded itself is checked against its checksum
 * before it is used.
 *
 * <p>Only one thread at a time may call {@link #advance}. Any thread may call the other methods.
 */
public final class SnapshotMirror implements LocalFiles {

  /**
   * One call of {@link #advance} begins no further file after it has read this many bytes. The
   * caller can then serve another mirror, or turn to a newer snapshot.
   */
  static final long STEP_BYTES = 32L << 20;

  /** The name of the file that is being downloaded. */
  private static final String PARTIAL = "partial";

  private final BlobStore store;
  private final Path directory;

  /** The names of the files that this process has downloaded or verified. */
  private final Set<String> verified = ConcurrentHashMap.newKeySet();

  private @Nullable Target target;

  /** The snapshot that is being mirrored, and the immutable files that its index lists. */
  private record Target(StoredSnapshot snapshot, List<SnapshotIndex.StoredFile> files) {}

  /**
   * The result of one call of {@link #advance}.
   *
   * @param fetchedBytes how much this call has downloaded
   * @param missingBytes how much of the snapshot is still missing; 0 if the mirror is complete
   */
  public record Progress(long fetchedBytes, long missingBytes) {}

  /** Creates a mirror in a directory, which may be missing or hold an earlier process's files. */
  public SnapshotMirror(BlobStore store, Path directory) {
    this.store = store;
    this.directory = directory;
  }

  /**
   * Adds some of the snapshot's missing files, and deletes the files that the snapshot does not
   * have. After a failure, the files that were already complete are kept.
   *
   * @param task the task's name for error messages, such as {@code count/3}
   * @param nearby other files on this disk, which are linked instead of downloaded
   * @throws CorruptSnapshotException if the blob store no longer has the snapshot, or it is damaged
   */
  public Progress advance(String jobRoot, String task, StoredSnapshot snapshot, LocalFiles nearby)
      throws IOException {
    long read = 0;
    long fetched = 0;
    long missing = 0;
    try (SegmentInputs segments = new SegmentInputs(store, jobRoot)) {
      BlockReader blocks = new BlockReader(segments, task);
      for (SnapshotIndex.StoredFile stored : filesOf(jobRoot, task, snapshot)) {
        SnapshotFile file = stored.file();
        if (verified.contains(nameOf(file)) && Files.exists(directory.resolve(nameOf(file)))) {
          continue;
        }
        if (read >= STEP_BYTES) {
          missing += file.length();
          continue;
        }
        read += file.length();
        if (!verify(file) && add(stored, nearby, blocks)) {
          fetched += file.length();
        }
      }
    }
    return new Progress(fetched, missing);
  }

  private List<SnapshotIndex.StoredFile> filesOf(
      String jobRoot, String task, StoredSnapshot snapshot) throws IOException {
    if (target == null || !target.snapshot().equals(snapshot)) {
      List<SnapshotIndex.StoredFile> files =
          StoredIndexes.read(store, jobRoot, snapshot, task).files().stream()
              .filter(stored -> stored.file().immutable())
              .toList();
      keepOnly(files);
      target = new Target(snapshot, files);
    }
    return target.files();
  }

  private void keepOnly(List<SnapshotIndex.StoredFile> files) throws IOException {
    Set<String> wanted = new HashSet<>();
    files.forEach(stored -> wanted.add(nameOf(stored.file())));
    verified.retainAll(wanted);
    Files.createDirectories(directory);
    try (Stream<Path> present = Files.list(directory)) {
      for (Path file : present.toList()) {
        if (!wanted.contains(String.valueOf(file.getFileName()))) {
          Files.deleteIfExists(file);
        }
      }
    }
  }

  /** Adds a file to the mirror. Returns whether it had to be downloaded. */
  private boolean add(SnapshotIndex.StoredFile stored, LocalFiles nearby, BlockReader blocks)
      throws IOException {
    String name = nameOf(stored.file());
    Path partial = Files.createDirectories(directory).resolve(PARTIAL);
    Files.deleteIfExists(partial);
    boolean download = !nearby.place(stored.file(), partial);
    if (download) {
      blocks.fetch(stored, partial);
      // Unwritten pages would pile up, and slow down the snapshots of this agent's own tasks.
      try (FileChannel file = FileChannel.open(partial, StandardOpenOption.WRITE)) {
        file.force(false);
      }
    }
    Files.move(partial, directory.resolve(name), StandardCopyOption.ATOMIC_MOVE);
    verified.add(name);
    return download;
  }

  /** Returns whether the mirror has the file intact. It reads the file only the first time. */
  private boolean verify(SnapshotFile file) {
    String name = nameOf(file);
    boolean intact = LocalCopy.isIntact(directory.resolve(name), file, verified.contains(name));
    if (intact) {
      verified.add(name);
    } else {
      verified.remove(name);
    }
    return intact;
  }

  @Override
  public boolean place(SnapshotFile file, Path to) throws IOException {
    return file.immutable()
        && verify(file)
        && LocalCopy.take(directory.resolve(nameOf(file)), file, to);
  }

  /**
   * Forgets which files were verified, so that each file's checksum is checked before its next use.
   */
  public void distrust() {
    verified.clear();
  }

  /**
   * Returns the file's name in the mirror. Files with different contents get different names. The
   * name stays the same when a rescale renames the file in the snapshot.
   */
  private static String nameOf(SnapshotFile file) {
    return file.contentId()
        + "-"
        + file.length()
        + "-"
        + Integer.toHexString(file.crc32c())
        + ".sst";
  }
}
