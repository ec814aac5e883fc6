package io.cairn.coordinator.checkpoint.rules;

import io.cairn.coordinator.checkpoint.event.CheckpointEvent;
import io.cairn.coordinator.checkpoint.setting.Setting;
import io.cairn.coordinator.checkpoint.snapshot.SegmentPath;
import io.cairn.coordinator.checkpoint.snapshot.SegmentSet;
import io.cairn.coordinator.checkpoint.state.CheckpointState;
import io.cairn.coordinator.checkpoint.state.CheckpointStatus;
import io.cairn.coordinator.checkpoint.state.ClusterState;
import io.cairn.coordinator.checkpoint.state.JobState;
import io.cairn.coordinator.checkpoint.value.CheckpointId;
import io.cairn.coordinator.checkpoint.value.JobId;
import java.util.List;

/**
 * The rules that decide which completed checkpoints are kept and which files are deleted. A
 * checkpoint that is no longer kept is subsumed, and releases its segments. A segment is a file in
 * the blob store that holds snapshot data of tasks. A segment that no checkpoint needs is
 * condemned, which means that it is marked for deletion.
 */
final class Retention {
  private Retention() {}

  /** Subsumes the checkpoints that neither the policy retains nor a rollback needs. */
  static ClusterState subsume(ClusterState state, JobId id) {
    JobState job = state.existing(id);
    ClusterState next = state;
    for (CheckpointState old : surplus(job)) {
      next = KeptCuts.keeps(state, job, old.id()) ? next : subsume(next, id, old);
    }
    return next;
  }

  /** Returns the completed checkpoints that are older than those which the policy retains. */
  static List<CheckpointState> surplus(JobState job) {
    List<CheckpointState> retained = job.retained();
    return retained.subList(
        0, (int) Math.max(0, retained.size() - job.policy().get(Setting.RETAINED)));
  }

  /** Changes a checkpoint from COMPLETED to SUBSUMED. */
  static ClusterState subsume(ClusterState state, JobId id, CheckpointState completed) {
    CheckpointState subsumed = completed.withStatus(CheckpointStatus.SUBSUMED);
    JobState now = state.existing(id).with(subsumed);
    return Ending.remember(state.with(releaseIfUnpinned(now, subsumed.id())), id, subsumed);
  }

  /**
   * Releases the segments of a SUBSUMED checkpoint, unless an unfinished incremental checkpoint
   * builds on it.
   */
  static JobState releaseIfUnpinned(JobState job, CheckpointId id) {
    CheckpointState base = job.checkpoint(id);
    if (base == null || base.status() != CheckpointStatus.SUBSUMED || isPinned(job, id)) {
      return job;
    }
    return job.withFiles(job.files().minusHolders(base.segments()))
        .with(base.withSegments(SegmentSet.EMPTY));
  }

  private static boolean isPinned(JobState job, CheckpointId id) {
    for (CheckpointState open : job.unfinished()) {
      if (open.base().equals(id)) {
        return true;
      }
    }
    return false;
  }

  /**
   * Records that condemned segments were deleted. Checkpoints whose metadata was deleted become
   * DISCARDED.
   */
  static Verdict deleted(ClusterState state, CheckpointEvent.FilesDeleted event) {
    JobState job = state.job(event.job());
    if (job == null) {
      return Verdict.ignored(state, "no " + event.job());
    }
    SegmentSet condemned = job.files().condemned();
    int before = condemned.size();
    for (SegmentPath path : event.segments()) {
      condemned = condemned.minus(path);
    }
    JobState next = job.withFiles(job.files().withCondemned(condemned));
    boolean changed = condemned.size() < before;
    int savepoints = 0;
    for (CheckpointId id : event.checkpoints()) {
      CheckpointState terminal = next.checkpoint(id);
      if (terminal != null && isDiscardable(terminal)) {
        next = next.with(terminal.withStatus(CheckpointStatus.DISCARDED));
        changed = true;
        savepoints += terminal.kind().isSavepoint() ? 1 : 0;
      }
    }
    ClusterState after = state.with(next);
    for (int i = 0; i < savepoints; i++) {
      // the history of ended checkpoints could not drop the savepoint earlier, because it still had
      // files
      after = HistoryRules.trim(after);
    }
    return changed
        ? Verdict.accepted(after)
        : Verdict.ignored(state, "nothing of it was condemned");
  }

  private static boolean isDiscardable(CheckpointState checkpoint) {
    return (checkpoint.status() == CheckpointStatus.SUBSUMED
            || checkpoint.status() == CheckpointStatus.ABORTED)
        && checkpoint.segments().size() == 0;
  }
}
