package io.cairn.storage.snapshot;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Uploads the files of one snapshot, which is a <i>member</i> of a group of snapshots that are
 * uploaded together. Only one thread may use an instance.
 *
 * <p>Each file is split into pieces, called <i>blocks</i>. The blocks are appended to
 * <i>segments</i>, which are large files in the blob store. A file is skipped if it can be reused
 * from the <i>base</i>, which is an earlier snapshot of the same task. Some blocks of such a file
 * are written again if they are in {@link SparseSegments}.
 */
final class MemberWriter {
  /**
   * The size of every block except the last block of a file. A block of this size stays in the
   * processor's cache while the upload reads, checksums and copies it. The same is true when a
   * restore downloads it.
   */
  private static final int BLOCK_BYTES = 256 << 10;

  private final UploadRequest request;

  private final Map<SnapshotFile, SnapshotIndex.StoredFile> reusable;
  private final Set<SnapshotIndex.Block> moved = new HashSet<>();
  private final byte[] buffer;
  private final long totalBytes;
  private long writtenBytes;

  /**
   * Creates a writer. All writers that use the same {@link SegmentSeries} share one buffer, so they
   * must not write at the same time.
   */
  MemberWriter(UploadRequest request, List<SnapshotIndex> bases, Set<String> sparse) {
    this.request = request;

    this.reusable = BaseFiles.reusable(bases, request.local().files());
    long newBytes =
        request.local().files().stream().mapToLong(file -> file.length() - reusedBytes(file)).sum();
    totalBytes = newBytes + chooseMoved(sparse, Math.max(BLOCK_BYTES, newBytes / 2));
    this.buffer = new byte[(int) Math.min(BLOCK_BYTES, totalBytes)];
  }

  /** Chooses blocks of reused files that are in sparse segments, and returns their size. */
  private long chooseMoved(Set<String> sparse, long maxBytes) {
    long bytes = 0;
    for (SnapshotFile file : request.local().files()) {
      SnapshotIndex.StoredFile stored = reusable.get(file);
      // The next materialization replaces a changelog within seconds.
      if (stored == null
          || !stored.file().equals(file)
          || file.isChangelog()
          || Collections.disjoint(sparse, stored.segments())) {
        continue;
      }
      for (SnapshotIndex.Block block : stored.blocks()) {
        if (sparse.contains(block.segment())
            && block.length() <= Math.min(BLOCK_BYTES, maxBytes - bytes)) {
          moved.add(block);
          bytes += block.length();
        }
      }
    }
    return bytes;
  }

  private long reusedBytes(SnapshotFile file) {
    SnapshotIndex.StoredFile stored = reusable.get(file);
    return stored == null ? 0 : stored.file().length();
  }

  /** Returns the total size of the files that must be written. */
  long totalBytes() {
    return totalBytes;
  }

  /** Returns how many bytes of those files have been written so far. */
  long writtenBytes() {
    return writtenBytes;
  }

  /**
   * Writes the blocks. Returns the index of the whole snapshot, which tells where the blocks of
   * each file are stored.
   *
   * @throws LocalReadException if a local file cannot be read, or no longer has the length and
   *     checksum that the snapshot recorded
   */
  SnapshotIndex writeBlocks(SegmentTarget segments) throws IOException {
    List<SnapshotIndex.StoredFile> files = new ArrayList<>();
    request.progress().uploaded(0, totalBytes);
    segments.expect(Math.max(totalBytes, request.local().stateBytes()));
    for (SnapshotFile file : request.local().files()) {
      SnapshotIndex.StoredFile stored = reusable.get(file);
      files.add(
          stored != null && stored.file().equals(file)
              ? move(stored, segments)
              : write(file, stored, segments));
    }
    return new SnapshotIndex(files);
  }

  /** Writes the chosen blocks of a reused file again, and returns where its blocks are then. */
  private SnapshotIndex.StoredFile move(SnapshotIndex.StoredFile stored, SegmentTarget segments)
      throws IOException {
    if (moved.isEmpty() || stored.blocks().stream().noneMatch(moved::contains)) {
      return stored;
    }
    List<SnapshotIndex.Block> blocks = new ArrayList<>();
    long position = 0;
    for (SnapshotIndex.Block block : stored.blocks()) {
      if (moved.contains(block) && readAgain(stored.file(), position, block)) {
        blocks.add(segments.appendBlock(buffer, block.length()));
        writtenBytes += block.length();
        request.progress().uploaded(writtenBytes, totalBytes);
      } else {
        blocks.add(block);
      }
      position += block.length();
    }
    return new SnapshotIndex.StoredFile(stored.file(), blocks);
  }

  /** Reads a block into the buffer. If the local file is damaged, the stored block must stay. */
  private boolean readAgain(SnapshotFile file, long position, SnapshotIndex.Block block) {
    try (InputStream in = request.local().open(file, position)) {
      return in.readNBytes(buffer, 0, block.length()) == block.length()
          && Crc32c.of(buffer, 0, block.length()) == block.crc32c();
    } catch (IOException e) {
      return false;
    }
  }

  /** Writes a file, or what follows the part of it that is stored already. */
  private SnapshotIndex.StoredFile write(
      SnapshotFile file, SnapshotIndex.@Nullable StoredFile part, SegmentTarget segments)
      throws IOException {
    Path path = request.local().directory().resolve(file.name());
    List<SnapshotIndex.Block> blocks = new ArrayList<>(part == null ? List.of() : part.blocks());
    int crc = part == null ? 0 : part.file().crc32c();
    try (InputStream in = openLocal(file)) {
      long left = file.length() - reusedBytes(file);
      while (left > 0) {
        int length = (int) Math.min(buffer.length, left);
        readLocal(in, length, path, file.length() - left);
        SnapshotIndex.Block block = segments.appendBlock(buffer, length);
        blocks.add(block);
        crc = Crc32c.joined(crc, block.crc32c(), length);
        left -= length;
        writtenBytes += length;
        request.progress().uploaded(writtenBytes, totalBytes);
      }
    }
    if (crc != file.crc32c()) {
      String problem = Crc32c.mismatch(file.crc32c(), crc);
      throw damaged(path, 0, problem);
    }
    return new SnapshotIndex.StoredFile(file, blocks);
  }

  private InputStream openLocal(SnapshotFile file) throws LocalReadException {
    try {
      return request.local().open(file, reusedBytes(file));
    } catch (IOException e) {
      throw new LocalReadException(e);
    }
  }

  private void readLocal(InputStream in, int length, Path path, long offset)
      throws LocalReadException {
    int read;
    try {
      read = in.readNBytes(buffer, 0, length);
    } catch (IOException e) {
      throw new LocalReadException(e);
    }
    if (read < length) {
      throw damaged(
          path, offset + read, "the file ends here, but it was longer when the snapshot was taken");
    }
  }

  private LocalReadException damaged(Path path, long offset, String problem) {
    return new LocalReadException(
        new CorruptSnapshotException(path.toString(), offset, request.task(), problem));
  }
}
