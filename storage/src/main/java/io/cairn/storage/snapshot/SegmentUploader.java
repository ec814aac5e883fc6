package io.cairn.storage.snapshot;

import io.cairn.storage.blob.BlobStore;
import java.io.IOException;
import java.util.concurrent.CompletableFuture;

/**
 * Uploads the local snapshots of an agent's tasks to the blob store. {@link SegmentWriter} does the
 * actual writing. This class is thread-safe.
 *
 * <p>Snapshots of the same job, checkpoint and attempt share a segment. The first snapshot starts
 * the segment. Others that arrive while it is being written join it, up to {@link
 * #MAX_GROUP_BYTES}. Their futures complete together when the segment is durable.
 *
 * <p>After a failure, the whole segment is written again under a new name, with exponential
 * backoff. Retries continue until the upload succeeds or is cancelled. The upload fails only if the
 * file system refuses it several times in a row, for example because of a missing permission or a
 * quota. If a snapshot cannot be read from the local disk, only that snapshot fails.
 */
public final class SegmentUploader implements AutoCloseable {

  /**
   * The size, 32 MiB, at which a segment accepts no more snapshots. A snapshot is complete only
   * when its segment is closed, so without this limit a small snapshot could wait indefinitely.
   */
  public static final long MAX_GROUP_BYTES = 32L << 20;

  private final UploadQueue queue;
  private final UploadWorkers workers;

  /**
   * Creates an uploader for the given store. It uploads nothing before {@link #start} is called.
   */
  public SegmentUploader(BlobStore store, UploadSettings settings) {
    this.queue = new UploadQueue();
    this.workers = new UploadWorkers(store, settings, queue);
  }

  /** Starts the upload threads. */
  public void start() {
    workers.start();
  }

  /**
   * Uploads a snapshot. A snapshot with only a small operator state is stored in its handle, so its
   * future is already complete.
   *
   * @return a future that completes when the snapshot is durable. It fails with {@link
   *     java.util.concurrent.CancellationException} if the upload is cancelled or this uploader is
   *     closed. It fails with {@link CorruptSnapshotException} or another {@link
   *     java.io.IOException} if the local files cannot be read. Callbacks without their own
   *     executor run on an upload thread.
   */
  public CompletableFuture<StoredSnapshot> upload(UploadRequest request) {
    try {
      StoredSnapshot inline = InlineSnapshots.tryInline(request);
      return inline != null ? CompletableFuture.completedFuture(inline) : queue.submit(request);
    } catch (IOException e) {
      return CompletableFuture.failedFuture(e);
    }
  }

  /** Estimates the processor time needed to upload this many bytes, based on earlier uploads. */
  public long nanosFor(long bytes) {
    return workers.nanosFor(bytes);
  }

  /** Returns the number of snapshots that are queued or being uploaded. */
  public int unfinished() {
    return queue.size();
  }

  /**
   * Cancels the uploads of one checkpoint. Their futures are done when this method returns. Partly
   * written files are deleted soon afterwards, if possible.
   */
  public void cancel(String jobRoot, long checkpointId) {
    queue.cancelIf(key -> key.jobRoot().equals(jobRoot) && key.checkpointId() == checkpointId);
  }

  /** Works like {@link #cancel}, for all uploads of a job's attempts up to the given one. */
  public void cancelAttempts(String jobRoot, long lastAttempt) {
    queue.cancelIf(key -> key.jobRoot().equals(jobRoot) && key.attempt() <= lastAttempt);
  }

  /**
   * Changes the bandwidth limit that all uploads share. A value of 0 means unlimited. An upload
   * that is already waiting finishes the wait for its current chunk of 64 KiB.
   */
  public void setBytesPerSecond(long bytesPerSecond) {
    workers.setBytesPerSecond(bytesPerSecond);
  }

  /** Cancels all uploads, and waits up to a few seconds for the threads to end. */
  @Override
  public void close() {
    queue.close();
    workers.close();
  }
}
