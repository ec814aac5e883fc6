package io.cairn.storage.snapshot;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * An upload request that is queued or running, with the future that its caller waits on.
 *
 * @param rescaledFrom further snapshots whose data the upload may reuse
 * @param acked null unless the segment is to hold the ack
 */
record UploadMember(
    UploadRequest request,
    List<StoredSnapshot> rescaledFrom,
    boolean appends,
    @Nullable Acked acked,
    CompletableFuture<StoredSnapshot> future) {

  /** What the segment's {@link AckRecord} says besides the snapshot. */
  record Acked(int task, AckRecord.Head head) {}

  UploadMember(
      UploadRequest request,
      List<StoredSnapshot> rescaledFrom,
      boolean appends,
      @Nullable Acked acked) {
    this(request, List.copyOf(rescaledFrom), appends, acked, new CompletableFuture<>());
  }

  SegmentKey key() {
    return request.segmentKey(acked != null);
  }

  void cancel() {
    future.cancel(false);
  }
}
