package io.cairn.storage.snapshot;

import io.cairn.storage.blob.BlobPath;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A request to upload the local snapshot of one task.
 *
 * @param jobRoot the job's directory in the blob store, such as {@code jobs/7}
 * @param checkpointId the id of the checkpoint, which must be positive
 * @param attempt the number of the job attempt that took the snapshot. The number must be positive.
 * @param agentId the id of the agent, which is the process that runs the task. The id must match
 *     {@code [a-z0-9][a-z0-9-]{0,31}}.
 * @param task the task's name for error messages, such as {@code count/3}
 * @param local the snapshot to upload. Its files must not change until the upload ends.
 * @param base an earlier snapshot of the same task, whose uploaded data may be reused. If it is
 *     null, all files are uploaded. The earlier snapshot must not be deleted while the upload runs.
 */
public record UploadRequest(
    String jobRoot,
    long checkpointId,
    long attempt,
    String agentId,
    String task,
    LocalSnapshot local,
    @Nullable StoredSnapshot base,
    UploadListener progress) {

  private static final Pattern AGENT_ID = Pattern.compile("[a-z0-9][a-z0-9-]{0,31}");

  /** Checks the ids, because they become part of a file name in the blob store. */
  public UploadRequest {
    BlobPath.check(jobRoot);
    if (checkpointId <= 0 || attempt <= 0) {
      throw new IllegalArgumentException(
          "checkpoint " + checkpointId + " and attempt " + attempt + " must be positive");
    }
    if (!AGENT_ID.matcher(agentId).matches()) {
      throw new IllegalArgumentException("agent id \"" + agentId + "\" must match " + AGENT_ID);
    }
  }

  /**
   * Returns the key that decides which snapshots may be uploaded into the same file as this one.
   * Such a shared file is called a segment.
   */
  SegmentKey segmentKey(boolean storesAcks) {
    return new SegmentKey(jobRoot, checkpointId, attempt, agentId, storesAcks);
  }
}
