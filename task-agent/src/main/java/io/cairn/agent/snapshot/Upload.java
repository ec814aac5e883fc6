package io.cairn.agent.snapshot;

import io.cairn.agent.OneLine;
import io.cairn.agent.runtime.TaskSnapshot;
import io.cairn.process.failpoint.Failpoint;
import io.cairn.storage.blob.BlobStores;
import io.cairn.storage.blob.StoreTrouble;
import io.cairn.storage.snapshot.UploadListener;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** A snapshot that is being uploaded, or waits for its upload. */
final class Upload implements UploadListener {
  /** An upload handles only bytes, so viewers may see the whole of its trouble. */
  static final List<Integer> ALL_PUBLIC = List.of(0, Integer.MAX_VALUE);

  final TaskSnapshot snapshot;
  final String taskName;

  /** The {@link System#nanoTime} at which the task began the snapshot. */
  final long begunNanos;

  /** The {@link System#nanoTime} at which the snapshot was complete on this machine. */
  final long takenNanos = System.nanoTime();

  boolean begun;

  /** Whether an earlier process has taken the snapshot. Nobody knows which others belong to it. */
  boolean isInherited;

  /** Whether its segment holds its ack. */
  boolean storesAck;

  /** How long the upload has taken, once it has ended. */
  Duration took = Duration.ZERO;

  String root = "";
  volatile long uploadedBytes;
  volatile long totalBytes;
  volatile String trouble = "";

  Upload(TaskSnapshot snapshot, String taskName) {
    this.snapshot = snapshot;
    this.taskName = taskName;
    this.begunNanos = takenNanos - TimeUnit.MILLISECONDS.toNanos(snapshot.localMillis());
  }

  @Override
  public void uploaded(long done, long total) {
    boolean half = 2 * done >= total && 2 * uploadedBytes < total;
    uploadedBytes = done;
    totalBytes = total;
    if (half) {
      Failpoint.DURING_UPLOAD.reached();
    }
  }

  /**
   * Returns why the upload is held up, or an empty string. The client of an object store retries a
   * request for a minute before the upload fails.
   */
  String currentTrouble() {
    String failure = trouble;
    return failure.isEmpty()
        ? BlobStores.recentTrouble().map(StoreTrouble::cause).orElse("")
        : failure;
  }

  @Override
  public void failed(IOException why) {
    trouble = OneLine.of(why);
  }
}
