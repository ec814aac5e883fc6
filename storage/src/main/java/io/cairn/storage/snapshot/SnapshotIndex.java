package io.cairn.storage.snapshot;

import io.cairn.storage.blob.BlobPath;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * The index of a stored snapshot, which tells where the content of each of its files is. A file is
 * stored in pieces, called <i>blocks</i>, and the index lists each file's blocks in order. Blocks
 * and indexes are stored in <i>segments</i>, which are large files in the blob store. A block may
 * be in the same segment as the index or in an older one.
 *
 * <p>The list of blocks grows with the state. The stored index of a snapshot with a changelog
 * therefore leaves out the blocks that an earlier index lists, which is its <i>parent</i>. A parent
 * has no parent itself. In memory, an index always has all blocks.
 */
record SnapshotIndex(List<StoredFile> files, @Nullable Parent parent) {

  /** An index that would list more blocks itself, 10 KiB of them, lists all and has no parent. */
  private static final int MAX_OWN_BLOCKS = 512;

  /** Where an index is stored. */
  record Location(String segment, long offset, int length, int crc32c) {
    Location {
      BlobPath.check(segment);
      if (offset < 0 || length < 1 || length > StoredSnapshot.MAX_INDEX_BYTES) {
        throw new IllegalArgumentException(
            "invalid index at offset " + offset + " of length " + length);
      }
    }

    static Location of(StoredSnapshot snapshot) {
      return new Location(
          snapshot.segment(),
          snapshot.indexOffset(),
          snapshot.indexLength(),
          snapshot.indexCrc32c());
    }
  }

  /** The parent of an index, and the names of the files whose blocks only the parent lists. */
  record Parent(Location location, Set<String> names) {}

  /**
   * A contiguous piece of a file, stored in a segment.
   *
   * @param segment the segment's path, relative to the job's directory in the blob store
   * @param offset the position of the block's content in the segment
   */
  record Block(String segment, long offset, int length, int crc32c) {
    Block {
      BlobPath.check(segment);
      if (offset < 0 || length < 1 || length > SegmentFormat.MAX_BLOCK_BYTES) {
        throw new IllegalArgumentException(
            "invalid block at offset " + offset + " of length " + length);
      }
    }
  }

  /**
   * A file and its blocks in order.
   *
   * @param segments the distinct segments of the blocks. Each snapshot needs them for every file,
   *     and a large state has too many blocks to search them that often.
   */
  record StoredFile(SnapshotFile file, List<Block> blocks, List<String> segments) {
    StoredFile(SnapshotFile file, List<Block> blocks) {
      this(file, blocks, blocks.stream().map(Block::segment).distinct().toList());
    }

    StoredFile {
      blocks = List.copyOf(blocks);
      long sum = blocks.stream().mapToLong(Block::length).sum();
      if (sum != file.length()) {
        throw new IllegalArgumentException(
            file.name() + " has " + file.length() + " bytes, but its blocks have " + sum);
      }
    }
  }

  SnapshotIndex {
    files = List.copyOf(files);
    Set<String> names = new HashSet<>();
    for (StoredFile stored : files) {
      if (!names.add(stored.file().name())) {
        throw new IllegalArgumentException("file " + stored.file().name() + " is listed twice");
      }
    }
  }

  SnapshotIndex(List<StoredFile> files) {
    this(files, null);
  }

  /** Returns the sorted paths of the segments that hold this snapshot's blocks or its parent. */
  TreeSet<String> segments() {
    Set<String> segments = segmentsOf(files);
    if (parent != null) {
      segments.add(parent.location().segment());
    }
    return new TreeSet<>(segments);
  }

  static Set<String> segmentsOf(Collection<StoredFile> files) {
    Set<String> segments = new HashSet<>();
    files.forEach(file -> segments.addAll(file.segments()));
    return segments;
  }

  boolean needsVersion2() {
    return files.stream().anyMatch(stored -> stored.file().needsVersion2());
  }

  /**
   * Returns this index with a parent, if that makes it much shorter. The parent is the index of the
   * snapshot's base or the parent of that index, so the base keeps it from being deleted.
   */
  SnapshotIndex inheriting(SnapshotIndex base, Location ofBase) {
    if (!needsVersion2()) {
      return this;
    }
    Map<String, StoredFile> offered = new HashMap<>();
    base.files.forEach(stored -> offered.put(stored.file().name(), stored));
    if (base.parent != null) {
      offered.keySet().retainAll(base.parent.names());
    }
    Set<String> names = new HashSet<>();
    long inherited = 0;
    long own = 0;
    for (StoredFile stored : files) {
      if (Objects.equals(stored, offered.get(stored.file().name()))) {
        names.add(stored.file().name());
        inherited += stored.blocks().size();
      } else {
        own += stored.blocks().size();
      }
    }
    Location location = base.parent == null ? ofBase : base.parent.location();
    return inherited > own && own <= MAX_OWN_BLOCKS
        ? new SnapshotIndex(files, new Parent(location, names))
        : this;
  }

  byte[] encode() {
    return SnapshotIndexCodec.encode(this);
  }
}
