package io.cairn.coordinator.codec;

import io.cairn.coordinator.protocol.snapshot.SegmentPath;
import java.util.concurrent.atomic.AtomicReferenceArray;

/**
 * Remembers the paths of segments that were decoded lately. The acks of each checkpoint repeat
 * nearly all paths of the one before, and a large state has hundreds. A path that is found here is
 * not checked and hashed again. This class is thread-safe.
 */
final class RecentPaths {
  private static final int SLOTS = 4_096;
  private static final AtomicReferenceArray<SegmentPath> PATHS = new AtomicReferenceArray<>(SLOTS);

  private RecentPaths() {}

  /** Returns a path that is equal to {@code new SegmentPath(text)}, or throws as that does. */
  static SegmentPath of(String text) {
    int slot = Math.floorMod(text.hashCode(), SLOTS);
    SegmentPath path = PATHS.get(slot);
    if (path == null || !path.value().equals(text)) {
      path = new SegmentPath(text);
      PATHS.lazySet(slot, path);
    }
    return path;
  }
}
