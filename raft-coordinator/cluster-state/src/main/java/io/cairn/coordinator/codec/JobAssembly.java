package io.cairn.coordinator.codec;

import io.cairn.coordinator.protocol.CheckpointState;
import io.cairn.coordinator.protocol.JobCheckpoints;
import io.cairn.coordinator.protocol.snapshot.SegmentPath;
import io.cairn.coordinator.protocol.snapshot.SegmentSet;
import io.cairn.coordinator.protocol.snapshot.TaskProgress;
import io.cairn.coordinator.protocol.snapshot.TaskRows;
import io.cairn.coordinator.protocol.value.HashedMap;
import io.cairn.coordinator.state.graph.RegionAttempts;
import io.cairn.coordinator.state.model.AttemptState;
import io.cairn.coordinator.state.model.AttemptStateEdit;
import io.cairn.coordinator.state.model.JobState;
import io.cairn.coordinator.state.model.JobStateEdit;
import io.cairn.coordinator.state.value.AttemptTask;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Assembles one job's state while a Raft snapshot is read. The snapshot is a sequence of records,
 * and stores each job as several of them. An instance is used once, by one thread.
 */
final class JobAssembly {
  private final JobState job;
  private @Nullable AttemptState attempt;
  private HashedMap<Integer, AttemptTask> tasks = HashedMap.empty();
  private final List<CheckpointState> checkpoints = new ArrayList<>();
  private @Nullable CheckpointState open;
  private TaskRows.Edit rows = TaskRows.empty().edit(0);
  private SegmentSet condemned = SegmentSet.EMPTY;
  private SegmentSet missing = SegmentSet.EMPTY;

  /**
   * Starts with the job's main record. Separate records follow for the job's newest deployment (its
   * attempt), for its checkpoints, and for its snapshot files (its segments).
   */
  JobAssembly(JobState job) {
    this.job = job;
  }

  void accept(Object record) {
    if (record instanceof AttemptState one) {
      attempt = one;
    } else if (record instanceof AttemptTask task) {
      tasks = tasks.plus(task.task(), task);
    } else if (record instanceof CheckpointState checkpoint) {
      closeCheckpoint();
      open = checkpoint;
    } else if (record instanceof TaskProgress row) {
      rows.put(row);
    } else if (record instanceof SnapshotRecords.Segments segments) {
      for (SegmentPath path : segments.condemned()) {
        condemned = condemned.plus(path);
      }
      for (SegmentPath path : segments.missing()) {
        missing = missing.plus(path);
      }
    } else {
      throw new IllegalArgumentException("a record is in the wrong position");
    }
  }

  JobState build() {
    closeCheckpoint();
    return JobStateEdit.of(job)
        .specHash(job.spec().computeHash())
        .attempt(attempt == null ? null : whole(attempt))
        .checkpoints(
            JobCheckpoints.restored(
                job.lastCheckpoint(), job.newestCompleted(), checkpoints, condemned, missing))
        .done();
  }

  private AttemptState whole(AttemptState read) {
    RegionAttempts regions = read.regions();
    return AttemptStateEdit.of(read)
        .placementHash(AttemptState.hashOf(read.placement()))
        .tasks(tasks)
        .regions(
            regions.whole().isNone() ? new RegionAttempts(read.number(), regions.apart()) : regions)
        .done();
  }

  private void closeCheckpoint() {
    CheckpointState done = open;
    if (done != null) {
      checkpoints.add(ProtocolRecords.Checkpoint.of(done).withRows(rows.done()));
      open = null;
      rows = TaskRows.empty().edit(0);
    }
  }
}
