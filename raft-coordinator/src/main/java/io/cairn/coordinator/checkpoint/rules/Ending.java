package io.cairn.coordinator.checkpoint.rules;

import io.cairn.coordinator.checkpoint.snapshot.SegmentSet;
import io.cairn.coordinator.checkpoint.state.AbortCause;
import io.cairn.coordinator.checkpoint.state.CheckpointState;
import io.cairn.coordinator.checkpoint.state.ClusterState;
import io.cairn.coordinator.checkpoint.state.JobState;
import io.cairn.coordinator.checkpoint.value.CheckpointId;
import io.cairn.coordinator.checkpoint.value.JobId;
import java.util.function.Predicate;

/**
 * Does the bookkeeping when a checkpoint ends. It releases the checkpoint's files, and adds the
 * checkpoint to the cluster's history of ended checkpoints.
 */
public final class Ending {
  private Ending() {}

  /**
   * Aborts an unfinished checkpoint. Its snapshot files are marked for deletion, unless another
   * checkpoint refers to them.
   */
  public static ClusterState abort(
      ClusterState state, JobId jobId, CheckpointId id, AbortCause cause) {
    JobState job = state.existing(jobId);
    CheckpointState open = job.existing(id);
    CheckpointState aborted =
        open.aborted(state.elapsedMillis(), cause).withSegments(SegmentSet.EMPTY);
    JobState next =
        job.withFiles(job.files().minusHolders(open.segments()))
            .withCounters(job.counters().plusAborted())
            .with(aborted);
    next = Retention.releaseIfUnpinned(next, open.base());
    return remember(state.with(next), jobId, aborted);
  }

  /** Aborts each unfinished checkpoint of the job that matches the predicate. */
  static ClusterState abortAll(
      ClusterState state, JobState job, Predicate<CheckpointState> meant, AbortCause cause) {
    ClusterState next = state;
    for (CheckpointState open : job.unfinished()) {
      next = meant.test(open) ? abort(next, job.id(), open.id(), cause) : next;
    }
    return next;
  }

  /** Adds an ended checkpoint to the history, and trims the history to its limits. */
  public static ClusterState remember(ClusterState state, JobId job, CheckpointState terminal) {
    return HistoryRules.trim(
        state.withHistory(state.history().plus(state.existing(job), terminal)));
  }
}
