package io.cairn.coordinator.checkpoint.rules;

import io.cairn.coordinator.checkpoint.snapshot.TaskRows;
import io.cairn.coordinator.checkpoint.state.CheckpointState;
import io.cairn.coordinator.checkpoint.state.ClusterState;
import io.cairn.coordinator.checkpoint.state.History;
import io.cairn.coordinator.checkpoint.state.JobState;
import io.cairn.coordinator.checkpoint.value.JobId;
import java.util.Map;

/**
 * Keeps the {@link History} of ended checkpoints within its limits. The history holds a summary of
 * each checkpoint and, for the newer ones, a row of details for each task. The oldest rows and
 * summaries are dropped first.
 */
final class HistoryRules {
  private HistoryRules() {}

  static ClusterState trim(ClusterState state) {
    ClusterState next = state;
    while (next.history().rows() > History.MAX_ROWS) {
      next = dropRows(next, next.history().detailed().firstKey());
    }
    return next.history().others().size() > History.MAX_OTHERS ? dropOldest(next) : next;
  }

  /**
   * Rebuilds the history after the cluster has switched to a newer version of its stored formats,
   * because that version determines how many ended checkpoints each job keeps.
   */
  static ClusterState renew(ClusterState state) {
    History history = History.empty(state.members().format());
    for (JobState job : state.jobs().values()) {
      history = history.plusJob(job);
    }
    return state.withHistory(history);
  }

  /** Drops the rows of all ended checkpoints of a job. Their summaries stay. */
  static ClusterState dropRows(ClusterState state, JobId job) {
    ClusterState next = state;
    for (History.Entry entry : state.history().detailed().keySet()) {
      next = entry.job().equals(job) ? dropRows(next, entry) : next;
    }
    return next;
  }

  private static ClusterState dropRows(ClusterState state, History.Entry entry) {
    ClusterState next = state.withHistory(state.history().withoutRows(entry));
    JobState job = next.job(entry.job());
    CheckpointState checkpoint = job == null ? null : job.checkpoint(entry.checkpoint());
    return job == null || checkpoint == null
        ? next
        : next.with(job.with(checkpoint.withTasks(TaskRows.empty())));
  }

  /**
   * Drops the summary of the oldest ended checkpoint whose files are gone. Two kinds of checkpoints
   * are skipped. The first is a checkpoint whose files an unfinished incremental checkpoint may
   * still reuse. A job has at most a few of these. The second is a savepoint that still has files.
   * A user may delete a savepoint long after it was taken, and it is then among the oldest entries
   * at once. Without this exception, it could be forgotten before its files are removed.
   */
  private static ClusterState dropOldest(ClusterState state) {
    for (Map.Entry<History.Entry, History.Entry> each : state.history().others().entrySet()) {
      History.Entry entry = each.getKey();
      JobState job = state.job(entry.job());
      CheckpointState checkpoint = job == null ? null : job.checkpoint(entry.checkpoint());
      if (job == null || checkpoint == null) {
        return state.withHistory(state.history().minus(entry));
      }
      if (checkpoint.segments().size() == 0 && !SavepointRules.hasFiles(checkpoint)) {
        return state
            .withHistory(state.history().minus(entry))
            .with(job.withCheckpoints(job.checkpoints().minus(checkpoint.id())));
      }
    }
    return state;
  }
}
