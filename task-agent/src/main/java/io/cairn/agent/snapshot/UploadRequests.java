package io.cairn.agent.snapshot;

import io.cairn.agent.uploads.SnapshotId;
import io.cairn.protocol.v1.CheckpointKind;
import io.cairn.protocol.v1.RunningCheckpoint;
import io.cairn.storage.snapshot.AckRecord;
import io.cairn.storage.snapshot.Bytes;
import io.cairn.storage.snapshot.LocalSnapshot;
import io.cairn.storage.snapshot.SegmentUploader;
import io.cairn.storage.snapshot.StoredSnapshot;
import io.cairn.storage.snapshot.UploadRequest;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;

/**
 * Hands the uploads of a {@link SnapshotPipeline} to the uploader. Only the agent's decision thread
 * may use this class.
 */
final class UploadRequests {
  /** An upload whose base is known. */
  record Due(Upload upload, RunningCheckpoint running, Reusable base) {}

  private final String agentId;
  private final SegmentUploader uploader;

  UploadRequests(String agentId, SegmentUploader uploader) {
    this.agentId = agentId;
    this.uploader = uploader;
  }

  /** Uploads one snapshot. */
  CompletableFuture<StoredSnapshot> alone(SnapshotId id, Due due) {
    return uploader.upload(request(id, due), due.base().rescaledFrom(), due.running().getAppends());
  }

  /**
   * Uploads the snapshots of a checkpoint together with their acks, and returns the futures by
   * task.
   */
  Map<Integer, CompletableFuture<StoredSnapshot>> withAcks(Map<SnapshotId, Due> group) {
    SortedMap<Integer, UploadRequest> requests = new TreeMap<>();
    group.forEach(
        (id, due) -> {
          due.upload().storesAck = true;
          requests.put(id.task(), request(id, due));
        });
    RunningCheckpoint running = group.values().iterator().next().running();
    Bytes template =
        requests.containsKey(0)
            ? Bytes.copyOf(running.getMetadataTemplate().toByteArray())
            : Bytes.EMPTY;
    return uploader.uploadWithAcks(
        requests, new AckRecord.Head(running.getRetainedList(), template), running.getAppends());
  }

  private UploadRequest request(SnapshotId id, Due due) {
    Upload upload = due.upload();
    LocalSnapshot files = upload.snapshot.local();
    return new UploadRequest(
        upload.root,
        id.checkpointId(),
        id.attempt(),
        agentId,
        upload.taskName,
        isContinued(due.running()) ? files : files.withoutFilesAhead(),
        due.base().own(),
        upload);
  }

  /**
   * Returns false for a savepoint, which is never a base, and for a checkpoint from which the tasks
   * restart, which discards their running compactions.
   */
  private static boolean isContinued(RunningCheckpoint running) {
    return running.getSavepoint().isEmpty()
        && running.getKind() != CheckpointKind.CHECKPOINT_KIND_RELOCATION
        && running.getKind() != CheckpointKind.CHECKPOINT_KIND_RESCALE
        && running.getKind() != CheckpointKind.CHECKPOINT_KIND_UPGRADE;
  }
}
