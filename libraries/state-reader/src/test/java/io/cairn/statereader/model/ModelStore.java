package io.cairn.statereader.model;

import io.cairn.storage.blob.BlobInfo;
import io.cairn.storage.blob.InMemoryBlobStore;
import io.cairn.storage.snapshot.LocalSnapshot;
import io.cairn.storage.snapshot.SegmentUploader;
import io.cairn.storage.snapshot.StoredSnapshot;
import io.cairn.storage.snapshot.UploadListener;
import io.cairn.storage.snapshot.UploadRequest;
import io.cairn.storage.snapshot.UploadSettings;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

/** The blob store of a walk, with the real uploader and the coordinators' rule for deleting. */
final class ModelStore implements AutoCloseable {
  static final String ROOT = "jobs/1";

  final InMemoryBlobStore blobs = new InMemoryBlobStore();
  final boolean appends;
  private final SegmentUploader uploader;

  ModelStore(long segmentBytes, boolean appends) {
    Duration never = Duration.ofHours(1);
    this.uploader =
        new SegmentUploader(blobs, new UploadSettings(0, 2, segmentBytes, never, never));
    this.appends = appends;
    if (appends) {
      blobs.allowAppends();
    }
    uploader.start();
  }

  /** Uploads the snapshots of a checkpoint at the same time, so that they share segments. */
  void upload(Checkpoint checkpoint, int attempt) {
    Checkpoint base = checkpoint.isSavepoint ? null : checkpoint.base;
    boolean same = base != null && base.parallelism() == checkpoint.parallelism();
    List<CompletableFuture<StoredSnapshot>> uploads = new ArrayList<>();
    for (int task = 0; task < checkpoint.parallelism(); task++) {
      LocalSnapshot local = checkpoint.local(task);
      var request =
          new UploadRequest(
              checkpoint.root(),
              checkpoint.id,
              attempt,
              "a",
              "t/" + task,
              checkpoint.isSavepoint ? local.withoutFilesAhead() : local,
              same ? base.stored.get(task) : null,
              UploadListener.NONE);
      List<StoredSnapshot> rescaledFrom = base == null || same ? List.of() : base.stored;
      uploads.add(uploader.upload(request, rescaledFrom, appends && !checkpoint.isSavepoint));
    }
    uploads.forEach(upload -> checkpoint.stored.add(upload.join()));
  }

  void endAttempt(int attempt) {
    uploader.cancelAttempts(ROOT, attempt);
  }

  /** Deletes the segments that none of these checkpoints names. Returns the bytes of the rest. */
  long keepOnly(List<Checkpoint> needed) throws IOException {
    Set<String> named = new HashSet<>();
    needed.forEach(one -> one.stored.forEach(stored -> named.addAll(stored.segments())));
    long bytes = 0;
    for (BlobInfo segment : blobs.list(ROOT + "/segments")) {
      if (named.contains("segments/" + segment.name())) {
        bytes += segment.length();
      } else {
        blobs.delete(segment.path());
      }
    }
    return bytes;
  }

  @Override
  public void close() {
    uploader.close();
  }
}
