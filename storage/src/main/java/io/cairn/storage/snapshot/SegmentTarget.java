package io.cairn.storage.snapshot;

import java.io.IOException;
import java.util.Map;

/**
 * Where one group of snapshots is written. One thread uses it, and ends with {@link #close} or
 * {@link #remove}.
 */
interface SegmentTarget {
  /** Returns the number of bytes that the group has written so far. */
  long position();

  /** Announces the size of the next snapshot. */
  default void expect(long bytes) {}

  SnapshotIndex.Block appendBlock(byte[] content, int length) throws IOException;

  /** Writes an index into the {@link #lastSegment last segment}. */
  SegmentFormat.Entry appendIndex(byte[] content) throws IOException;

  /**
   * Writes the acks of the group after all its other entries, which are durable no later than they.
   */
  void appendAcks(byte[] content) throws IOException;

  /** Returns the path of the segment that was written last, relative to the job's directory. */
  String lastSegment();

  /** Returns, after {@link #close}, the length of each segment that the group has written to. */
  Map<String, Long> lengths();

  /** Waits until everything is durable. */
  void close() throws IOException;

  /** Gives up what the group has written. This may also follow {@link #close}. */
  void remove();
}
