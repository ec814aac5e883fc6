package io.cairn.coordinator.leader.agents;

import io.cairn.coordinator.progress.TaskCounters;
import io.cairn.coordinator.progress.TaskPace;
import io.cairn.coordinator.protocol.value.CheckpointId;
import io.cairn.coordinator.state.model.AgentKill;
import io.cairn.coordinator.state.model.ClusterState;
import io.cairn.coordinator.state.value.JobId;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;

/**
 * The upload errors, kills and counters of tasks that agents report in their heartbeats, and the
 * leader's own trouble with the blob store. Implementations are thread-safe.
 */
@FunctionalInterface
public interface AgentTroubles {
  /** An instance that reports no problems. */
  AgentTroubles NONE = (job, checkpoint, task) -> "";

  /**
   * Returns the error of the task's last upload, or an empty string if there was no error. The task
   * retries a failed upload.
   */
  String trouble(JobId job, CheckpointId checkpoint, int task);

  /** Returns why this coordinator cannot use the blob store, or an empty string if it can. */
  default String storeTrouble() {
    return "";
  }

  /** Returns the job's tasks that are stuck in the job's code, by task number. */
  default Map<Integer, TaskCounters> stuckIn(JobId job) {
    return Map.of();
  }

  /** Returns the recent ends of agents that a job may have caused, oldest first. */
  default List<AgentKills.Recent> killsIn(ClusterState state) {
    return List.of();
  }

  /** Returns one of those kills that the leader has yet to write to the log. */
  default Optional<AgentKill> unloggedKill(ClusterState state) {
    return Optional.empty();
  }

  /** Returns the recent reports of a job's tasks, by task number. */
  default SortedMap<Integer, TaskPace> tasksOf(JobId job) {
    return Collections.emptySortedMap();
  }

  /**
   * Returns the interval that the measured waits call for under a commit goal, or 0 without any.
   */
  default long commitIntervalMillis(JobId job, long goalMillis) {
    return 0;
  }
}
