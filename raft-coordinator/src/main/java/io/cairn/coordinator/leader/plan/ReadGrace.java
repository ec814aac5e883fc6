package io.cairn.coordinator.leader.plan;

import io.cairn.coordinator.protocol.CheckpointState;
import io.cairn.coordinator.protocol.snapshot.SegmentPath;
import io.cairn.coordinator.protocol.snapshot.SegmentSet;
import io.cairn.coordinator.protocol.value.CheckpointId;
import io.cairn.coordinator.state.model.History;
import io.cairn.coordinator.state.model.JobState;
import io.cairn.coordinator.state.model.JobStatus;
import io.cairn.coordinator.state.rules.checkpoints.FrequentCheckpoints;
import io.cairn.coordinator.state.setting.CheckpointSchedule;
import io.cairn.coordinator.state.value.JobId;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The files of a job with a short interval that are next to be deleted, and the time at which that
 * may happen. Such a job retains a checkpoint for less time than {@code cairn state} or {@code
 * cairn checkpoint verify} needs to open it. So the leader notes what is condemned, and deletes
 * only that, after a delay. Many checkpoints then also share one deletion and its entry in the log.
 *
 * @param upTo the newest checkpoint that had been subsumed
 * @param segments the segments that had been condemned
 */
public record ReadGrace(long endElapsedMillis, CheckpointId upTo, SegmentSet segments) {
  /** A file stays for between this time and twice this time after it has been condemned. */
  public static final long MILLIS = 2_000;

  /** Jobs with a longer interval have no grace. */
  public static final long LONGEST_INTERVAL_MILLIS = FrequentCheckpoints.MAX_INTERVAL_MILLIS;

  /** Returns the grace of each job that has one now, given those of the last plan. */
  static Map<JobId, ReadGrace> renewed(Map<JobId, ReadGrace> last, LeaderView view) {
    List<JobState> fast = new ArrayList<>();
    for (JobState job : view.state().jobs().values()) {
      long interval = job.policy().nominalIntervalMillis();
      if (job.status() == JobStatus.RUNNING
          && job.schedule().mode() == CheckpointSchedule.Mode.ON
          && interval <= LONGEST_INTERVAL_MILLIS) {
        fast.add(job);
      }
    }
    Map<JobId, ReadGrace> next = new HashMap<>();
    for (JobState job : fast) {
      List<CheckpointState> waiting = job.discardable();
      // The history must not have to forget a checkpoint whose metadata is still in the store.
      if (waiting.size() <= History.MAX_OTHERS / 2 / fast.size()) {
        ReadGrace grace = last.get(job.id());
        next.put(
            job.id(),
            grace != null && !grace.isOver(job, waiting, view.elapsedMillis())
                ? grace
                : new ReadGrace(
                    view.elapsedMillis() + MILLIS,
                    waiting.isEmpty() ? CheckpointId.NONE : waiting.get(waiting.size() - 1).id(),
                    job.files().condemned()));
      }
    }
    return next;
  }

  private boolean isOver(JobState job, List<CheckpointState> waiting, long nowMillis) {
    return nowMillis >= endElapsedMillis
        && waiting.stream().noneMatch(one -> one.id().compareTo(upTo) <= 0)
        && segments.all().stream().noneMatch(job.files().condemned()::contains);
  }

  /** Returns whether the checkpoint's metadata may go. Nobody reads an aborted checkpoint. */
  public boolean releases(CheckpointState checkpoint, Plan.Builder plan) {
    return !checkpoint.wasCompleted()
        || checkpoint.kind().isSavepoint()
        || (plan.isDue(endElapsedMillis) && checkpoint.id().compareTo(upTo) <= 0);
  }

  /** Returns whether the segment may go. */
  public boolean releases(SegmentPath segment, Plan.Builder plan) {
    return plan.isDue(endElapsedMillis) && segments.contains(segment);
  }
}
