package io.cairn.agent.snapshot;

import com.google.protobuf.ByteString;
import io.cairn.protocol.v1.SnapshotHandle;
import io.cairn.storage.snapshot.Bytes;
import io.cairn.storage.snapshot.StoredSnapshot;

/**
 * Converts snapshot handles between their protobuf form and the storage module's form.
 *
 * <p>A handle says where an uploaded snapshot is in the blob store.
 */
public final class SnapshotHandles {

  private SnapshotHandles() {}

  /** Returns the handle to send in an ack. */
  public static SnapshotHandle toWire(StoredSnapshot stored) {
    return SnapshotHandle.newBuilder()
        .setSegment(stored.segment())
        .setIndexOffset(stored.indexOffset())
        .setIndexLength(stored.indexLength())
        .setIndexCrc32C(stored.indexCrc32c())
        .addAllSegments(stored.segments())
        .setStateBytes(stored.stateBytes())
        .setInline(ByteString.copyFrom(stored.inline().toByteArray()))
        .build();
  }

  /**
   * Returns the snapshot that a handle describes. Handles do not hold the number of uploaded bytes,
   * so that number is 0 in the result.
   *
   * @throws IllegalArgumentException if no agent could have written this handle
   */
  public static StoredSnapshot fromWire(SnapshotHandle handle) {
    return new StoredSnapshot(
        handle.getSegment(),
        handle.getIndexOffset(),
        handle.getIndexLength(),
        handle.getIndexCrc32C(),
        handle.getSegmentsList(),
        handle.getStateBytes(),
        0,
        Bytes.copyOf(handle.getInline().toByteArray()));
  }
}
