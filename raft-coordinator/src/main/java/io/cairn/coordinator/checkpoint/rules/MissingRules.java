package io.cairn.coordinator.checkpoint.rules;

import io.cairn.coordinator.checkpoint.event.CheckpointEvent;
import io.cairn.coordinator.checkpoint.snapshot.SegmentPath;
import io.cairn.coordinator.checkpoint.snapshot.SegmentSet;
import io.cairn.coordinator.checkpoint.state.AbortCause;
import io.cairn.coordinator.checkpoint.state.AbortReason;
import io.cairn.coordinator.checkpoint.state.CheckpointState;
import io.cairn.coordinator.checkpoint.state.ClusterState;
import io.cairn.coordinator.checkpoint.state.JobState;

/**
 * The rules for snapshot files that checkpoints need, but that something outside Cairn has deleted
 * or damaged. No checkpoint that refers to such a file can complete, and the next checkpoint
 * uploads everything again.
 */
final class MissingRules {
  private MissingRules() {}

  static Verdict found(ClusterState state, CheckpointEvent.FilesMissing event) {
    JobState job = state.job(event.job());
    if (job == null) {
      return Verdict.ignored(state, "no " + event.job());
    }
    SegmentSet missing = SegmentSet.EMPTY;
    for (SegmentPath path : event.segments()) {
      missing = job.files().isLive(path) ? missing.plus(path) : missing;
    }
    if (missing.all().equals(job.files().missing().all())) {
      return Verdict.ignored(state, "that is known");
    }
    ClusterState next = state.with(job.withFiles(job.files().withMissing(missing)));
    for (CheckpointState open : job.unfinished()) {
      JobState now = next.existing(job.id());
      // the previous abort may have ended this checkpoint too
      if (now.unfinished().contains(open)) {
        next = abortIfItLacks(next, now, open);
      }
    }
    return Verdict.accepted(next);
  }

  /**
   * Aborts the checkpoint if it or its base has missing files. The base is the earlier checkpoint
   * whose files this checkpoint's incremental snapshots reuse.
   */
  private static ClusterState abortIfItLacks(
      ClusterState state, JobState job, CheckpointState open) {
    CheckpointState base = job.checkpoint(open.base());
    boolean lacks =
        job.files().lacks(open.segments()) || (base != null && job.files().lacks(base.segments()));
    if (!lacks || open.kind().isSavepoint()) {
      return state;
    }
    String detail = job.files().missing().all().iterator().next() + " is gone from the blob store";
    AbortCause cause = AbortCause.of(AbortReason.FILES_GONE, detail);
    return AbortRules.abort(state, job.id(), open, cause, false);
  }
}
