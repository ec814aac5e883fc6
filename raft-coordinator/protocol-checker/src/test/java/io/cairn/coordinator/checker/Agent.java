package io.cairn.coordinator.checker;

import io.cairn.agent.uploads.JobUploads;
import io.cairn.agent.uploads.SnapshotId;
import io.cairn.coordinator.protocol.snapshot.SegmentPath;
import io.cairn.coordinator.protocol.snapshot.SnapshotHandle;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A state of the agent. It is never changed once a world holds it.
 *
 * @param machine the shipped state machine
 * @param disk the local snapshots, each with what has been uploaded of it
 * @param writing the uploads that have begun, each with its base. A cancelled one may still end
 * @param open the open segment, or null
 */
record Agent(
    JobUploads<SnapshotHandle> machine,
    Map<SnapshotId, Optional<SnapshotHandle>> disk,
    Map<SnapshotId, Optional<SnapshotHandle>> writing,
    @Nullable OpenSegment open) {
  /** A segment of one attempt, and the last checkpoint that has appended to it. */
  record OpenSegment(SegmentPath path, long attempt, long checkpoint) {}

  static Agent fresh() {
    return new Agent(new JobUploads<>(), Map.of(), Map.of(), null);
  }

  /** Returns a copy that may be changed. */
  Agent copy(@Nullable OpenSegment segment) {
    return new Agent(
        machine.copy(), new LinkedHashMap<>(disk), new LinkedHashMap<>(writing), segment);
  }
}
