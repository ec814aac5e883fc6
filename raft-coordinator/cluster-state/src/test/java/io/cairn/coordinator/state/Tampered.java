package io.cairn.coordinator.state;

import io.cairn.coordinator.protocol.CheckpointState;
import io.cairn.coordinator.protocol.CheckpointStatus;
import io.cairn.coordinator.protocol.JobCheckpoints;
import io.cairn.coordinator.protocol.JobFiles;
import io.cairn.coordinator.protocol.snapshot.SegmentSet;
import io.cairn.coordinator.protocol.snapshot.TaskRows;
import io.cairn.coordinator.protocol.value.CheckpointId;
import io.cairn.coordinator.state.model.JobState;

/** Changes the checkpoints of a job behind the protocol's back, in order to plant bugs. */
final class Tampered {
  private Tampered() {}

  static JobState withIds(JobState job, CheckpointId last, CheckpointId newestCompleted) {
    JobCheckpoints now = job.checkpoints();
    return job.withCheckpoints(
        new JobCheckpoints(last, newestCompleted, now.all(), now.live(), now.files()));
  }

  static JobState withCondemned(JobState job, SegmentSet condemned) {
    JobCheckpoints now = job.checkpoints();
    JobFiles files = new JobFiles(now.files().holders(), condemned, now.files().missing());
    return job.withCheckpoints(
        new JobCheckpoints(now.lastId(), now.newestCompleted(), now.all(), now.live(), files));
  }

  /** Gives an unfinished checkpoint another status, other rows and another base. */
  static JobState with(
      JobState job,
      CheckpointState open,
      CheckpointStatus status,
      TaskRows rows,
      CheckpointId base) {
    CheckpointState changed =
        new CheckpointState(
            open.id(),
            open.kind(),
            open.attempt(),
            base,
            open.requestedElapsedMillis(),
            open.requestedWallMillis(),
            open.taskCount(),
            open.context(),
            status,
            0,
            null,
            open.tally(),
            rows,
            open.segments(),
            open.metadata(),
            open.savepoint(),
            open.salvage());
    JobCheckpoints now = job.checkpoints();
    return job.withCheckpoints(
        new JobCheckpoints(
            now.lastId(),
            now.newestCompleted(),
            now.all().plus(open.id(), changed),
            now.live().plus(open.id(), changed),
            now.files()));
  }
}
