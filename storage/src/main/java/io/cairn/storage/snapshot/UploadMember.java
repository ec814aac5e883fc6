package io.cairn.storage.snapshot;

import java.util.concurrent.CompletableFuture;

/** An upload request that is queued or running, with the future that its caller waits on. */
record UploadMember(UploadRequest request, CompletableFuture<StoredSnapshot> future) {

  SegmentKey key() {
    return request.segmentKey();
  }

  void cancel() {
    future.cancel(false);
  }
}
