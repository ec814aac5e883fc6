package io.cairn.storage.snapshot;

import java.io.IOException;

/** Receives the progress of an upload. Its methods run on an upload thread and must not block. */
@FunctionalInterface
public interface UploadListener {

  /** A listener that ignores all progress. */
  UploadListener NONE = (uploaded, total) -> {};

  /**
   * Reports how much has been passed to the blob store. The bytes are durable only when the upload
   * completes. The count restarts at 0 after a failed attempt.
   *
   * @param uploadedBytes the bytes of this snapshot that the current attempt has written
   * @param totalBytes the bytes that must be uploaded for this snapshot
   */
  void uploaded(long uploadedBytes, long totalBytes);

  /** Reports that an attempt has failed and will be retried. */
  default void failed(IOException why) {}
}
