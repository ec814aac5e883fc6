package io.cairn.storage.snapshot;

import io.cairn.storage.blob.BlobStore;
import io.cairn.storage.blob.ReplicatingStore;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;

/**
 * Uploads the local snapshots of all tasks in this process to the blob store. The snapshots are
 * written into large files, called <i>segments</i>. {@link SegmentWriter} does the actual writing.
 * This class is thread-safe.
 *
 * <p>Snapshots share a segment if they belong to the same checkpoint of the same <i>job
 * attempt</i>, which is one run of a job between two restarts. The first snapshot starts the
 * segment. Snapshots that arrive while the segment is being written are added to it, until it
 * reaches {@link #MAX_GROUP_BYTES}. The futures of all these snapshots complete together when the
 * segment is durable. Frequent checkpoints instead share {@link AppendedSegments}.
 *
 * <p>The checkpoints of different jobs and their savepoints are uploaded side by side. {@link
 * UploadLanes} keeps large uploads from holding up small ones, and {@link SparseSegments} keeps a
 * few old files from holding on to large segments.
 *
 * <p>After a failure, the whole segment is written again under a new name, with exponential
 * backoff. Retries normally continue until the upload succeeds or is cancelled. They end with a
 * failure only if the blob store explicitly refuses the write several times in a row, for example
 * because of a missing permission or a quota. If a snapshot cannot be read from the local disk,
 * only that snapshot fails.
 */
public final class SegmentUploader implements AutoCloseable {

  /**
   * The size, 32 MiB, at which a segment accepts no more snapshots. A snapshot is complete only
   * when its segment is closed. Without this limit, a small snapshot could wait indefinitely while
   * others keep being added.
   */
  public static final long MAX_GROUP_BYTES = 32L << 20;

  private final BlobStore store;
  private final UploadQueue queue;
  private final UploadWorkers workers;

  /**
   * Creates an uploader for the given store. It uploads nothing before {@link #start} is called.
   */
  public SegmentUploader(BlobStore store, UploadSettings settings) {
    this.store = store;
    this.queue = new UploadQueue(settings.workers());
    this.workers = new UploadWorkers(store, settings, queue);
  }

  /**
   * Returns how many segments of a snapshot below this root have fewer replicas than they should.
   */
  public long underReplicated(String root, StoredSnapshot snapshot) {
    return snapshot.segments().stream()
        .filter(segment -> ReplicatingStore.lacksReplicas(store, root + "/" + segment))
        .count();
  }

  AppendedSegments appended() {
    return workers.appended();
  }

  /** Starts the upload threads. */
  public void start() {
    workers.start();
  }

  /**
   * Uploads a snapshot. A snapshot that consists only of a small operator state needs no upload,
   * because it is stored inside the resulting {@link StoredSnapshot}. Its future is therefore
   * already complete.
   *
   * @return a future that completes when the snapshot is durable. It fails with {@link
   *     java.util.concurrent.CancellationException} if the upload is cancelled or this uploader is
   *     closed. It fails with {@link CorruptSnapshotException} or another {@link
   *     java.io.IOException} if the local files cannot be read. Callbacks without their own
   *     executor run on an upload thread.
   */
  public CompletableFuture<StoredSnapshot> upload(UploadRequest request) {
    return upload(request, List.of());
  }

  /**
   * Uploads the snapshot of a task whose state a rescale has built from the snapshots of old tasks.
   * The upload reuses their data as it does that of its base, so they too must not be deleted while
   * it runs.
   */
  public CompletableFuture<StoredSnapshot> upload(
      UploadRequest request, List<StoredSnapshot> rescaledFrom) {
    return upload(request, rescaledFrom, false);
  }

  /**
   * Works like {@link #upload(UploadRequest, List)}. If {@code appends} is true, the snapshot may
   * go into an {@linkplain AppendedSegments open segment}.
   */
  public CompletableFuture<StoredSnapshot> upload(
      UploadRequest request, List<StoredSnapshot> rescaledFrom, boolean appends) {
    try {
      StoredSnapshot inline = InlineSnapshots.tryInline(request);
      if (inline != null) {
        return CompletableFuture.completedFuture(inline);
      }
      UploadMember member = new UploadMember(request, rescaledFrom, appends, null);
      queue.submit(List.of(member));
      return member.future();
    } catch (IOException e) {
      return CompletableFuture.failedFuture(e);
    }
  }

  /**
   * Uploads the snapshots of one checkpoint together, and stores their acks in an {@link AckRecord}
   * after them. That takes one write, unless they are large. If all of them could be inline, one is
   * written nevertheless, so that the checkpoint keeps the segment.
   *
   * @param requests the requests, by the number of their task
   * @return a future for each task, as {@link #upload(UploadRequest)} describes it
   */
  public Map<Integer, CompletableFuture<StoredSnapshot>> uploadWithAcks(
      SortedMap<Integer, UploadRequest> requests, AckRecord.Head head, boolean appends) {
    List<UploadMember> members = new ArrayList<>();
    Map<Integer, CompletableFuture<StoredSnapshot>> results = new TreeMap<>();
    requests.forEach(
        (task, request) -> {
          UploadMember member =
              new UploadMember(request, List.of(), appends, new UploadMember.Acked(task, head));
          members.add(member);
          results.put(task, member.future());
        });
    members.sort(Comparator.comparing(member -> InlineSnapshots.fits(member.request().local())));
    queue.submit(members);
    return results;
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

  /**
   * Works like {@link #cancel}, but cancels all uploads of a job whose attempt number is at most
   * {@code lastAttempt}.
   */
  public void cancelAttempts(String jobRoot, long lastAttempt) {
    queue.cancelIf(key -> key.jobRoot().equals(jobRoot) && key.attempt() <= lastAttempt);
    workers.endAttempts(jobRoot, lastAttempt);
  }

  /**
   * Changes the bandwidth limit that all uploads share. A value of 0 means unlimited. Uploads are
   * throttled in chunks of 64 KiB. If an upload is already waiting to send a chunk, the new limit
   * does not shorten that wait.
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
