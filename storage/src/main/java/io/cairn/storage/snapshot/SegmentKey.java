package io.cairn.storage.snapshot;

import java.util.UUID;

/**
 * Identifies the snapshots that may share a segment: those of the same job, checkpoint, attempt and
 * agent.
 */
record SegmentKey(String jobRoot, long checkpointId, long attempt, String agentId) {

  /** Returns the job's number, taken from the path of its root. */
  String job() {
    String[] parts = jobRoot.split("/", -1);
    return parts.length > 1 ? parts[1] : jobRoot;
  }

  /** Returns a new, unique segment path, relative to the job's root. */
  String newSegmentPath() {
    return "segments/"
        + checkpointId
        + "-"
        + attempt
        + "-"
        + agentId
        + "-"
        + UUID.randomUUID()
        + ".seg";
  }
}
