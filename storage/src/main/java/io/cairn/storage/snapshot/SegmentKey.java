package io.cairn.storage.snapshot;

import java.util.UUID;

/**
 * Identifies the snapshots that may be uploaded into the same <i>segment</i>, which is a large file
 * in the blob store. Such snapshots have the same job, checkpoint, attempt and agent. An
 * <i>attempt</i> is one run of a job between two restarts. An <i>agent</i> is a process that runs
 * tasks.
 *
 * @param storesAcks whether each group ends with an {@link AckRecord}
 */
record SegmentKey(
    String jobRoot, long checkpointId, long attempt, String agentId, boolean storesAcks) {

  /**
   * Returns the job's number, which is part of the path of the job's directory in the blob store.
   */
  String job() {
    String[] parts = jobRoot.split("/", -1);
    return parts.length > 1 ? parts[1] : jobRoot;
  }

  /** Returns whether the segments go into the directory of a savepoint, which is never a base. */
  boolean isOfSavepoint() {
    return jobRoot.contains("/savepoints/");
  }

  /** Returns a new, unique segment path, relative to the job's directory. */
  String newSegmentPath(String mark) {
    return "segments/"
        + checkpointId
        + "-"
        + attempt
        + "-"
        + agentId
        + "-"
        + UUID.randomUUID()
        + (storesAcks ? AckRecord.MARK : "")
        + mark
        + ".seg";
  }
}
