package io.cairn.agent.snapshot;

import io.cairn.storage.snapshot.StoredSnapshot;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Remembers the uploaded snapshots that can serve as the base of an incremental snapshot. A base is
 * an earlier snapshot whose uploaded data the new snapshot reuses. The candidates are the snapshots
 * that this agent's tasks have acknowledged or restored. A snapshot is forgotten once it is older
 * than the newest completed checkpoint, unless a running checkpoint has it or an even older
 * snapshot as its base. This class is not thread-safe.
 */
final class KnownBases {

  private record Task(long jobId, int task) {}

  private final Map<Task, SortedMap<Long, StoredSnapshot>> stored = new HashMap<>();

  void put(long jobId, int task, long checkpointId, StoredSnapshot snapshot) {
    stored.computeIfAbsent(new Task(jobId, task), t -> new TreeMap<>()).put(checkpointId, snapshot);
  }

  /**
   * Returns a task's snapshot of the base checkpoint. The result is empty if there is no base, or
   * if this agent does not know that snapshot. The task must then upload a full snapshot.
   */
  Optional<StoredSnapshot> find(long jobId, int task, long baseCheckpoint) {
    SortedMap<Long, StoredSnapshot> ofTask = stored.get(new Task(jobId, task));
    // An inline snapshot is so small that it travels inside the ack. It has no uploaded data that
    // could be reused.
    return ofTask == null
        ? Optional.empty()
        : Optional.ofNullable(ofTask.get(baseCheckpoint)).filter(s -> !s.isInline());
  }

  /** Forgets a job's snapshots of all checkpoints before the given one. */
  void forgetBelow(long jobId, long checkpointId) {
    stored.forEach(
        (task, snapshots) -> {
          if (task.jobId() == jobId) {
            snapshots.headMap(checkpointId).clear();
          }
        });
  }

  void forgetJob(long jobId) {
    stored.keySet().removeIf(task -> task.jobId() == jobId);
  }
}
