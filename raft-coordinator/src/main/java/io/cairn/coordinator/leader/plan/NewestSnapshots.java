package io.cairn.coordinator.leader.plan;

import io.cairn.coordinator.leader.agents.TaskKey;
import io.cairn.coordinator.protocol.CheckpointState;
import io.cairn.coordinator.protocol.snapshot.SnapshotHandle;
import io.cairn.coordinator.protocol.snapshot.TaskProgress;
import io.cairn.coordinator.state.graph.JobGraph;
import io.cairn.coordinator.state.model.JobState;
import org.jspecify.annotations.Nullable;

/**
 * The snapshots of a job's newest completed checkpoint, which are what a restart restores and what
 * agents copy. This class is immutable.
 */
public final class NewestSnapshots {
  /**
   * A snapshot up to this size is never copied. It has no RocksDB files, and a restore reads it
   * with a single request.
   */
  private static final long NEVER_COPIED_BYTES = 64 << 10;

  /**
   * From this size on, the location of state decides where its task runs, and a drain or rescale
   * copies the state first. Less than this is downloaded in a fraction of a second.
   */
  public static final long LARGE_BYTES = 8L << 20;

  private final @Nullable CheckpointState checkpoint;
  private final JobGraph graph;

  /** Looks up the job's newest completed checkpoint. Without one, there are no snapshots. */
  public NewestSnapshots(JobState job) {
    this.checkpoint = job.checkpoint(job.newestCompleted());
    this.graph = checkpoint == null ? job.spec().graph() : job.graphOf(checkpoint);
  }

  /** Returns the checkpoint, or null if the job has completed none. */
  public @Nullable CheckpointState checkpoint() {
    return checkpoint;
  }

  /** Returns the graph that the job had when it took the checkpoint. */
  public JobGraph graph() {
    return graph;
  }

  /** Returns whether all snapshots together are large. */
  public boolean isLarge() {
    return checkpoint != null && checkpoint.tally().stateBytes() >= LARGE_BYTES;
  }

  /** Returns the size of a task's state, or 0 if the checkpoint has no such task. */
  public long bytes(TaskKey task) {
    SnapshotHandle handle = handle(task);
    return handle == null ? 0 : handle.stateBytes();
  }

  /** Returns the handle of a task's snapshot, or null if there is nothing worth copying. */
  public @Nullable SnapshotHandle toCopy(TaskKey task) {
    SnapshotHandle handle = handle(task);
    return handle != null
            && handle.segment().isPresent()
            && handle.stateBytes() > NEVER_COPIED_BYTES
        ? handle
        : null;
  }

  private @Nullable SnapshotHandle handle(TaskKey task) {
    int number = task.numberIn(graph);
    TaskProgress row = checkpoint == null || number < 0 ? null : checkpoint.tasks().get(number);
    return row == null ? null : row.handle();
  }
}
