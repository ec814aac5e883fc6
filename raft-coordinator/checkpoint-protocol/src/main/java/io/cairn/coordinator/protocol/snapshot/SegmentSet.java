package io.cairn.coordinator.protocol.snapshot;

import io.cairn.coordinator.protocol.value.HashedMap;
import java.util.Set;

/**
 * An immutable sorted set of segments. It keeps the sum of their hashes, so that hashing the set
 * need not visit every segment. A segment is a file in the blob store that holds snapshot data of
 * tasks. A change takes O(log n).
 */
public record SegmentSet(HashedMap<SegmentPath, SegmentPath> paths) {
  /** The empty set. */
  public static final SegmentSet EMPTY = new SegmentSet(HashedMap.empty());

  /** Returns whether the set contains the segment. */
  public boolean contains(SegmentPath path) {
    return paths.contains(path);
  }

  /** Returns the segments in order. */
  public Set<SegmentPath> all() {
    return paths.entries().keySet();
  }

  /** Returns the number of segments. */
  public int size() {
    return paths.size();
  }

  /** Returns a copy with the segment. */
  public SegmentSet plus(SegmentPath path) {
    return contains(path) ? this : new SegmentSet(paths.plus(path, path));
  }

  /** Returns a copy without the segment. */
  public SegmentSet minus(SegmentPath path) {
    return contains(path) ? new SegmentSet(paths.minus(path)) : this;
  }

  public long sum() {
    return paths.sum();
  }
}
