package io.cairn.storage.snapshot;

import java.io.IOException;

/** Receives the progress of an upload. Its methods run on an upload thread and must not block. */
@FunctionalInterface
public interface UploadListener {

  /** A listener that ignores all progress. */
  UploadListener NONE = (uploaded, total) -> {};

  /**
   * Reports how much has been passed to the blob store. The bytes are durable only when the upload
   * completes. If the upload fails and is retried, the count restarts at 0.
   *
   * @param uploadedBytes the bytes of this snapshot that have been written since the upload last
   *     started or restarted
   * @param totalBytes the bytes that must be uploaded for this snapshot
   */
  void uploaded(long uploadedBytes, long totalBytes);

  /** Reports that the upload has failed and will be retried. */
  default void failed(IOException why) {}
}
