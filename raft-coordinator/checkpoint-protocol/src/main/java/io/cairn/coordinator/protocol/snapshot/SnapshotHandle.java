package io.cairn.coordinator.protocol.snapshot;

import io.cairn.coordinator.protocol.value.Hash64;
import io.cairn.coordinator.protocol.value.InlineBytes;
import java.util.List;
import java.util.Optional;

/**
 * The location of a task's snapshot. A snapshot is stored as blocks of data, plus an index that
 * lists those blocks. The blocks and the index lie in segments, which are files in the blob store.
 * A very small snapshot is instead held inline, in the handle itself. This class is immutable.
 *
 * @param segment the segment that holds the snapshot's index; empty if the snapshot is inline
 * @param indexOffset the position of the index in that segment, in bytes
 * @param indexLength the length of the index, in bytes
 * @param indexCrc32c the checksum of the index
 * @param segments every segment that holds a block of the snapshot, including the index's segment
 * @param stateBytes the full size of the state
 * @param inline the snapshot itself, if it has at most {@link #MAX_INLINE_BYTES} bytes; such a
 *     snapshot has no segments
 */
public record SnapshotHandle(
    Optional<SegmentPath> segment,
    long indexOffset,
    int indexLength,
    int indexCrc32c,
    List<SegmentPath> segments,
    long stateBytes,
    InlineBytes inline) {
  /** The maximum size of an inline snapshot, in bytes. */
  public static final int MAX_INLINE_BYTES = 1024;

  /**
   * The maximum number of segments in one snapshot. With 512 paths of 100 bytes, an ack has about
   * 50 KiB.
   */
  public static final int MAX_SEGMENTS = 512;

  /** Checks ranges, and that the index's own segment is among the segments. */
  public SnapshotHandle {
    segments = List.copyOf(segments);
    if (indexOffset < 0 || indexLength < 0 || stateBytes < 0) {
      throw new IllegalArgumentException("a snapshot handle has a negative offset or length");
    }
    if (inline.size() > MAX_INLINE_BYTES || segments.size() > MAX_SEGMENTS) {
      throw new IllegalArgumentException(
          "a snapshot handle has at most "
              + MAX_INLINE_BYTES
              + " inline bytes and "
              + MAX_SEGMENTS
              + " segments, has "
              + inline.size()
              + " and "
              + segments.size());
    }
    if (segment.isPresent() ? !segments.contains(segment.get()) : !segments.isEmpty()) {
      throw new IllegalArgumentException(
          "a snapshot handle's segments must include the segment of its index");
    }
  }

  /**
   * Creates the handle of a snapshot that is small enough to be sent in the task's acknowledgement.
   */
  public static SnapshotHandle inline(byte[] snapshot, long stateBytes) {
    return new SnapshotHandle(
        Optional.empty(), 0, 0, 0, List.of(), stateBytes, InlineBytes.of(snapshot));
  }

  public void addTo(Hash64 hash) {
    if (segment.isPresent()) {
      segment.get().addTo(hash);
    } else {
      hash.add("");
    }
    hash.add(indexOffset).add(indexLength).add(indexCrc32c).add(stateBytes);
    for (int i = 0; i < segments.size(); i++) { // avoids allocating an iterator for every ack
      segments.get(i).addTo(hash);
    }
    inline.addTo(hash.add(segments.size()));
  }

  /** Returns a short copy for a reader, which finds the other segments in the snapshot's index. */
  public SnapshotHandle withIndexOnly() {
    return new SnapshotHandle(
        segment,
        indexOffset,
        indexLength,
        indexCrc32c,
        segment.stream().toList(),
        stateBytes,
        inline);
  }
}
