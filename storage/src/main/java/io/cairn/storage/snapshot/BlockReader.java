package io.cairn.storage.snapshot;

import io.cairn.storage.blob.BlobInput;
import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Downloads the files of a snapshot block by block and verifies each block's checksum. A
 * <i>block</i> is a piece of a snapshot file with its own checksum. Blocks are stored in
 * <i>segments</i>, which are large files in the blob store. Each thread needs its own instance.
 *
 * <p>Consecutive blocks of a segment are fetched with one positioned read of up to {@link
 * #MAX_READ_BYTES}. Reading from a stream instead would waste bandwidth, because the blob store
 * sends data in advance. It could send as much as a whole SST file that is never read.
 *
 * <p>A blob store such as HDFS also has checksums of its own. Reads normally skip those, because
 * verifying them would take a fifth of the restore time. If a block's checksum does not match, the
 * blocks of that read are fetched again with the store's checksums enabled. The store then notices
 * the damage and switches to an intact replica, if it has one.
 */
final class BlockReader {
  private static final Logger LOG = LoggerFactory.getLogger(BlockReader.class);

  /**
   * The size of the largest read, which is also the memory needed per restore thread. Small reads
   * are expensive, because each read is a separate request and makes an HDFS DataNode open a file.
   * In measurements, a restore with reads of 1 MiB needed 50 % more processor time than one with
   * reads of 16 MiB. A restore with reads of 2 MiB took a sixth longer than one with reads of 4 or
   * 8 MiB.
   */
  private static final int MAX_READ_BYTES = (4 << 20) + (64 << 10);

  private final SegmentInputs segments;
  private final String task;

  /** The read buffer, which grows as needed. It is off-heap, which saves a copy for each I/O. */
  private ByteBuffer buffer = ByteBuffer.allocate(0);

  BlockReader(SegmentInputs segments, String task) {
    this.segments = segments;
    this.task = task;
  }

  /** Receives the content of each block, in order. */
  @FunctionalInterface
  interface Sink {
    void take(ByteBuffer block) throws IOException;
  }

  /**
   * Downloads a stored file to a new local file. The local file is not synced to disk. That is
   * safe, because the blob store still has the content, and the local file's checksum is verified
   * before any reuse.
   */
  void fetch(SnapshotIndex.StoredFile stored, Path target) throws IOException {
    try (FileChannel channel =
        FileChannel.open(target, StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE)) {
      read(
          stored,
          block -> {
            while (block.hasRemaining()) {
              channel.write(block);
            }
          });
    }
  }

  /** Reads and verifies a stored file, and discards its content. */
  void check(SnapshotIndex.StoredFile stored) throws IOException {
    read(stored, block -> {});
  }

  private void read(SnapshotIndex.StoredFile stored, Sink sink) throws IOException {
    checkWhole(stored, read(stored.blocks(), sink));
  }

  /** Reads and verifies consecutive blocks of a file, and returns their joint checksum. */
  int read(List<SnapshotIndex.Block> blocks, Sink sink) throws IOException {
    int crc = 0;
    for (int first = 0; first < blocks.size(); ) {
      int end = endOfRun(blocks, first);
      List<SnapshotIndex.Block> run = blocks.subList(first, end);
      readRun(run, false);
      for (SnapshotIndex.Block block : run) {
        // Verify and write one block at a time, while the block is still in the processor's cache.
        if (Crc32c.of(bytes(run, block)) != block.crc32c()) {
          readAgain(run, block);
        }
        crc = Crc32c.joined(crc, block.crc32c(), block.length());
        sink.take(bytes(run, block));
      }
      first = end;
    }
    return crc;
  }

  /**
   * Fetches the blocks again, this time with the blob store's checksums enabled. Throws if the
   * block {@code wrong} is still corrupt.
   */
  private void readAgain(List<SnapshotIndex.Block> run, SnapshotIndex.Block wrong)
      throws IOException {
    LOG.warn(
        "reading a corrupt block again, with the checksums of the blob store: {}",
        corrupt(run, wrong).getMessage());
    readRun(run, true);
    if (Crc32c.of(bytes(run, wrong)) != wrong.crc32c()) {
      throw corrupt(run, wrong);
    }
  }

  private CorruptSnapshotException corrupt(
      List<SnapshotIndex.Block> run, SnapshotIndex.Block block) {
    int found = Crc32c.of(bytes(run, block));
    return origin(block).corrupt(0, "block: " + Crc32c.mismatch(block.crc32c(), found));
  }

  /**
   * Returns the exclusive end of the run of blocks that begins at {@code first}. A run consists of
   * blocks that lie in order in one segment and fit into one read.
   */
  private static int endOfRun(List<SnapshotIndex.Block> blocks, int first) {
    SnapshotIndex.Block start = blocks.get(first);
    long position = start.offset();
    int end = first;
    while (end < blocks.size()) {
      SnapshotIndex.Block block = blocks.get(end);
      long last = block.offset() + block.length();
      if (!block.segment().equals(start.segment())
          || block.offset() < position
          || last - start.offset() > MAX_READ_BYTES) {
        break;
      }
      position = last;
      end++;
    }
    return end;
  }

  private void readRun(List<SnapshotIndex.Block> run, boolean checked) throws IOException {
    String segment = run.get(0).segment();
    try {
      if (checked) {
        try (BlobInput input = segments.openChecked(segment)) {
          readRun(input, run);
        }
      } else {
        readRun(segments.get(segment), run);
      }
    } catch (NoSuchFileException | EOFException e) {
      CorruptSnapshotException corrupt =
          origin(run.get(0)).corrupt(0, "is missing or too short: " + e);
      corrupt.initCause(e);
      throw corrupt;
    }
  }

  private void readRun(BlobInput segment, List<SnapshotIndex.Block> run) throws IOException {
    SnapshotIndex.Block start = run.get(0);
    SnapshotIndex.Block last = run.get(run.size() - 1);
    int length = (int) (last.offset() + last.length() - start.offset());
    if (buffer.capacity() < length) {
      buffer = ByteBuffer.allocateDirect(length);
    }
    segment.readFully(start.offset(), buffer.clear().limit(length));
  }

  /** Returns the content of one block of the run that is currently in the buffer. */
  private ByteBuffer bytes(List<SnapshotIndex.Block> run, SnapshotIndex.Block block) {
    int at = (int) (block.offset() - run.get(0).offset());
    return buffer.duplicate().clear().position(at).limit(at + block.length());
  }

  private SealedBytes.Origin origin(SnapshotIndex.Block block) {
    return new SealedBytes.Origin(segments.path(block.segment()), block.offset(), task);
  }

  private void checkWhole(SnapshotIndex.StoredFile stored, int found) throws IOException {
    SnapshotFile file = stored.file();
    if (found != file.crc32c()) {
      String problem = file.name() + ": " + Crc32c.mismatch(file.crc32c(), found);
      if (stored.blocks().isEmpty()) {
        throw new CorruptSnapshotException(file.name(), 0, task, problem);
      }
      throw origin(stored.blocks().get(0)).corrupt(0, problem);
    }
  }
}
