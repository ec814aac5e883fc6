package io.cairn.coordinator.state.rules;

import io.cairn.coordinator.protocol.CheckpointState;
import io.cairn.coordinator.protocol.Cleanup;
import io.cairn.coordinator.protocol.StepResult;
import io.cairn.coordinator.protocol.value.CheckpointId;
import io.cairn.coordinator.state.model.ClusterState;
import io.cairn.coordinator.state.model.History;
import io.cairn.coordinator.state.model.JobState;
import io.cairn.coordinator.state.value.JobId;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/**
 * Keeps the {@link History} of ended checkpoints within its limits. The history holds a summary of
 * each checkpoint and, for the newer ones, a row of details for each task. The oldest rows and
 * summaries are dropped first.
 */
public final class HistoryRules {
  private HistoryRules() {}

  /** Returns whether an effect of the protocol has ended its checkpoint. */
  static boolean isEnd(StepResult.Effect effect) {
    return effect instanceof StepResult.Aborted || effect instanceof StepResult.Subsumed;
  }

  /**
   * Adds a checkpoint that has just ended, and trims the history.
   *
   * @param later the later effects of the same step. The job's state already shows them, but the
   *     history must decide as if they had not happened yet, so that old logs keep their hashes
   */
  static ClusterState remember(
      ClusterState state, JobId job, CheckpointState ended, List<StepResult.Effect> later) {
    History history =
        state.history().plus(state.existing(job), ended, id -> has(later, id, HistoryRules::isEnd));
    return trim(
        state.withHistory(history),
        entry ->
            entry.job().equals(job)
                && has(later, entry.checkpoint(), StepResult.Released.class::isInstance));
  }

  private static boolean has(
      List<StepResult.Effect> effects, CheckpointId id, Predicate<StepResult.Effect> kind) {
    for (StepResult.Effect effect : effects) {
      if (effect.checkpoint().id().equals(id) && kind.test(effect)) {
        return true;
      }
    }
    return false;
  }

  public static ClusterState trim(ClusterState state) {
    return trim(state, entry -> false);
  }

  private static ClusterState trim(ClusterState state, Predicate<History.Entry> spared) {
    ClusterState next = state;
    while (next.history().rows() > History.MAX_ROWS) {
      next = dropRows(next, next.history().detailed().firstKey());
    }
    return next.history().others().size() > History.MAX_OTHERS ? dropOldest(next, spared) : next;
  }

  /**
   * Rebuilds the history after the cluster has switched to a newer version of its stored formats,
   * because that version determines how many ended checkpoints each job keeps.
   */
  public static ClusterState renew(ClusterState state) {
    History history = History.empty(state.members().format());
    for (JobState job : state.jobs().values()) {
      history = history.plusJob(job);
    }
    return state.withHistory(history);
  }

  /** Drops the rows of all ended checkpoints of a job. Their summaries stay. */
  public static ClusterState dropRows(ClusterState state, JobId job) {
    ClusterState next = state;
    for (History.Entry entry : state.history().detailed().keySet()) {
      next = entry.job().equals(job) ? dropRows(next, entry) : next;
    }
    return next;
  }

  private static ClusterState dropRows(ClusterState state, History.Entry entry) {
    ClusterState next = state.withHistory(state.history().withoutRows(entry));
    return next.job(entry.job()) == null
        ? next
        : ProtocolSteps.apply(next, entry.job(), new Cleanup.DropRows(entry.checkpoint()));
  }

  /**
   * Drops the summary of the oldest ended checkpoint whose files are gone. Two kinds of checkpoints
   * are skipped. The first is a checkpoint whose files an unfinished incremental checkpoint may
   * still reuse. A job has at most a few of these. The second is a savepoint that still has files.
   * A user may delete a savepoint long after it was taken, and it is then among the oldest entries
   * at once. Without this exception, it could be forgotten before its files are removed.
   */
  private static ClusterState dropOldest(ClusterState state, Predicate<History.Entry> spared) {
    for (Map.Entry<History.Entry, History.Entry> each : state.history().others().entrySet()) {
      History.Entry entry = each.getKey();
      JobState job = state.job(entry.job());
      CheckpointState checkpoint = job == null ? null : job.checkpoint(entry.checkpoint());
      if (job == null || checkpoint == null) {
        return state.withHistory(state.history().minus(entry));
      }
      StepResult forgotten = ProtocolSteps.of(state, job, new Cleanup.Forget(entry.checkpoint()));
      if (forgotten.refusal() == null && !spared.test(entry)) {
        return ProtocolSteps.take(state.withHistory(state.history().minus(entry)), job, forgotten);
      }
    }
    return state;
  }
}
