package io.cairn.coordinator.leader.store;

import io.cairn.coordinator.leader.plan.Action;
import io.cairn.coordinator.leader.plan.ActionKey;
import io.cairn.coordinator.leader.plan.LeaderMemory;
import io.cairn.coordinator.leader.plan.Plan;
import io.cairn.coordinator.leader.plan.ReadGrace;
import io.cairn.coordinator.protocol.CheckpointState;
import io.cairn.coordinator.protocol.snapshot.SegmentPath;
import io.cairn.coordinator.protocol.value.CheckpointId;
import io.cairn.coordinator.state.model.JobState;
import io.cairn.coordinator.state.rules.checkpoints.FrequentCheckpoints;
import java.util.ArrayList;
import java.util.List;

/**
 * Plans the work on one job's files. It publishes each completed checkpoint, which means renaming
 * its metadata file to the final name. It also deletes the metadata files and segments that no
 * checkpoint needs any more. A segment is a file in the blob store that holds snapshot data of
 * tasks.
 *
 * <p>Each job has at most one publication and one deletion at a time, so that no job takes all the
 * threads that work on the blob store.
 */
public final class FileDuties {
  /**
   * The maximum number of segments in one deletion. A path has at most 160 bytes, so this limit and
   * {@link #MAX_CHECKPOINTS_AT_ONCE} keep the event FilesDeleted below 64 KiB.
   */
  static final int MAX_SEGMENTS_AT_ONCE = 256;

  static final int MAX_CHECKPOINTS_AT_ONCE = 256;

  /**
   * Frequent checkpoints get no metadata files until none has completed for twice their longest
   * interval.
   */
  static final long PAUSE_MILLIS = 1_000;

  private FileDuties() {}

  /** Returns whether a deletion has reached its limit, so that more files may be waiting. */
  public static boolean isFull(Action.Delete deletion) {
    return deletion.segments().size() == MAX_SEGMENTS_AT_ONCE
        || deletion.checkpoints().size() == MAX_CHECKPOINTS_AT_ONCE;
  }

  public static void plan(Plan.Builder plan, JobState job) {
    publish(plan, job);
    delete(plan, job);
  }

  private static void publish(Plan.Builder plan, JobState job) {
    List<CheckpointState> completed = job.completed();
    for (CheckpointState checkpoint : completed) {
      if (isUnderWay(plan, ActionKey.Kind.PUBLISH, job, checkpoint.id())) {
        return;
      }
    }
    CheckpointState newest = job.checkpoint(job.newestCompleted());
    boolean goOn =
        newest != null
            && newest.completedInSegments()
            && FrequentCheckpoints.goOn(plan.view().state(), job)
            && !plan.isDue(newest.endedElapsedMillis() + PAUSE_MILLIS);
    for (int i = completed.size() - 1; i >= 0; i--) {
      if (goOn && completed.get(i).completedInSegments()) {
        continue;
      }
      CheckpointId id = completed.get(i).id();
      boolean known = plan.memory().published().contains(new LeaderMemory.Checkpoint(job.id(), id));
      ActionKey key = ActionKey.of(ActionKey.Kind.PUBLISH, job.id(), id);
      if (!known && plan.offer(new Action.Publish(key, job.id(), id))) {
        return;
      }
    }
  }

  private static void delete(Plan.Builder plan, JobState job) {
    ReadGrace grace = plan.memory().graces().get(job.id());
    List<CheckpointId> checkpoints = new ArrayList<>();
    for (CheckpointState checkpoint : job.discardable()) {
      if (grace != null && !grace.releases(checkpoint, plan)) {
        continue;
      }
      // A file that this leader is still writing would reappear after its deletion.
      boolean busy =
          isUnderWay(plan, ActionKey.Kind.WRITE_PENDING, job, checkpoint.id())
              || isUnderWay(plan, ActionKey.Kind.PUBLISH, job, checkpoint.id());
      if (!busy && checkpoints.size() < MAX_CHECKPOINTS_AT_ONCE) {
        checkpoints.add(checkpoint.id());
      }
    }
    // Pending metadata must not outlive its segments, because a restored log would adopt it.
    boolean writing =
        job.discardable().stream()
            .anyMatch(old -> isUnderWay(plan, ActionKey.Kind.WRITE_PENDING, job, old.id()));
    List<SegmentPath> segments = new ArrayList<>();
    for (SegmentPath segment : job.files().condemned().all()) {
      if (writing || segments.size() == MAX_SEGMENTS_AT_ONCE) {
        break;
      }
      if (grace == null || grace.releases(segment, plan)) {
        segments.add(segment);
      }
    }
    if (!checkpoints.isEmpty() || !segments.isEmpty()) {
      ActionKey key = ActionKey.of(ActionKey.Kind.DELETE, job.id());
      plan.offer(new Action.Delete(key, job.id(), checkpoints, segments));
    }
  }

  private static boolean isUnderWay(
      Plan.Builder plan, ActionKey.Kind kind, JobState job, CheckpointId id) {
    return plan.memory().underWay().contains(ActionKey.of(kind, job.id(), id));
  }
}
