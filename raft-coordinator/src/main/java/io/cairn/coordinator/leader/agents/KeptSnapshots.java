package io.cairn.coordinator.leader.agents;

import io.cairn.coordinator.protocol.value.CheckpointId;
import io.cairn.coordinator.state.value.JobId;
import java.util.Map;
import java.util.Set;

/**
 * Lists the task snapshots that an agent has on its local disk, as reported in its heartbeat. For
 * each job, only snapshots from the newest completed checkpoint are listed. The list covers only
 * jobs that are not running. This class is immutable.
 */
public record KeptSnapshots(Map<JobId, Of> jobs) {
  /** The value for an agent that has reported no snapshots. */
  public static final KeptSnapshots NONE = new KeptSnapshots(Map.of());

  /** The local snapshots of one job. */
  public record Of(CheckpointId checkpoint, Set<Integer> tasks) {
    /** Copies the tasks. */
    public Of {
      tasks = Set.copyOf(tasks);
    }
  }

  /** Copies the map. */
  public KeptSnapshots {
    jobs = Map.copyOf(jobs);
  }

  /** Returns the tasks whose snapshots of this checkpoint are on the disk. */
  public Set<Integer> tasks(JobId job, CheckpointId checkpoint) {
    Of kept = jobs.get(job);
    return kept != null && kept.checkpoint().equals(checkpoint) ? kept.tasks() : Set.of();
  }
}
