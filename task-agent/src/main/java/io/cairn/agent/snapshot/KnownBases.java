package io.cairn.agent.snapshot;

import io.cairn.storage.snapshot.StoredSnapshot;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Remembers the uploaded snapshots that can serve as the base of an incremental snapshot. A base is
 * an earlier snapshot whose uploaded data the new snapshot reuses. The candidates are the snapshots
 * that this agent's tasks have acknowledged or restored. A snapshot is forgotten once it is older
 * than the newest completed checkpoint, unless a running checkpoint has it or an even older
 * snapshot as its base. This class is not thread-safe.
 */
final class KnownBases {

  private record Task(long jobId, int task) {}

  /**
   * What a task's snapshot can reuse from one checkpoint.
   *
   * @param own the task's own snapshot, or null if there is none
   * @param rescaledFrom the snapshots of the old tasks from which a rescale has built the task
   */
  record Reusable(@Nullable StoredSnapshot own, List<StoredSnapshot> rescaledFrom) {
    static final Reusable NONE = new Reusable(null, List.of());
  }

  private final Map<Task, SortedMap<Long, Reusable>> stored = new HashMap<>();

  void put(long jobId, int task, long checkpointId, StoredSnapshot snapshot) {
    put(jobId, task, checkpointId, new Reusable(snapshot, List.of()));
  }

  /**
   * Replaces what is known about a task number in a checkpoint. Before a rescale, that number may
   * have belonged to another task.
   */
  void put(long jobId, int task, long checkpointId, Reusable base) {
    stored.computeIfAbsent(new Task(jobId, task), t -> new TreeMap<>()).put(checkpointId, base);
  }

  /**
   * Returns what a task can reuse from the base checkpoint. That is nothing if there is no base, or
   * if this agent does not know the task's part of it. The task must then upload a full snapshot.
   */
  Reusable find(long jobId, int task, long baseCheckpoint) {
    SortedMap<Long, Reusable> ofTask = stored.get(new Task(jobId, task));
    return ofTask == null ? Reusable.NONE : ofTask.getOrDefault(baseCheckpoint, Reusable.NONE);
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
