package io.cairn.storage.snapshot;

import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * Local copies of blocks of snapshots, for a reader that takes longer than a running job keeps its
 * checkpoints. Checkpoints share most of their blocks, so the copies for one checkpoint also serve
 * the next. Only one thread may use an instance.
 */
public final class BlockCopies implements Closeable {
  private record Place(String jobRoot, String segment, long offset) {
    static Place of(String jobRoot, SnapshotIndex.Block block) {
      return new Place(jobRoot, block.segment(), block.offset());
    }
  }

  private final ScratchFile file;
  private final long maxBytes;
  private final Map<Place, Long> positions = new HashMap<>();

  /** Creates an empty set of copies, which takes at most {@code maxBytes} in the directory. */
  public BlockCopies(Path directory, long maxBytes) {
    this.file = new ScratchFile(directory);
    this.maxBytes = maxBytes;
  }

  /** Returns an instance that has no room for copies, and therefore needs no closing. */
  public static BlockCopies none() {
    return new BlockCopies(Path.of(""), 0);
  }

  boolean has(String jobRoot, SnapshotIndex.Block block) {
    return positions.containsKey(Place.of(jobRoot, block));
  }

  boolean hasRoomFor(long bytes) {
    return bytes <= maxBytes - file.length();
  }

  void add(String jobRoot, SnapshotIndex.Block block, ByteBuffer content) throws IOException {
    long position = file.length();
    file.append(content);
    positions.put(Place.of(jobRoot, block), position);
  }

  /** Puts the blocks into the buffer. Returns false, and does nothing, if one has no copy. */
  boolean read(String jobRoot, List<SnapshotIndex.Block> blocks, ByteBuffer target)
      throws IOException {
    if (!blocks.stream().allMatch(block -> has(jobRoot, block))) {
      return false;
    }
    for (SnapshotIndex.Block block : blocks) {
      long position = Objects.requireNonNull(positions.get(Place.of(jobRoot, block)));
      file.read(position, target.limit(target.position() + block.length()));
    }
    return true;
  }

  @Override
  public void close() throws IOException {
    file.close();
  }
}
