package io.cairn.coordinator.state.rules;

import io.cairn.coordinator.protocol.CheckpointState;
import io.cairn.coordinator.protocol.CheckpointStatus;
import io.cairn.coordinator.protocol.Cleanup;
import io.cairn.coordinator.protocol.StepResult;
import io.cairn.coordinator.protocol.value.CheckpointId;
import io.cairn.coordinator.state.model.ClusterState;
import io.cairn.coordinator.state.model.History;
import io.cairn.coordinator.state.model.JobState;
import io.cairn.coordinator.state.value.JobId;
import io.cairn.coordinator.state.value.RuleLevel;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the {@link History} of ended checkpoints within its limits. The history holds a summary of
 * each checkpoint and, for the newer ones, a row of details for each task. The oldest rows are
 * dropped first.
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
    if (next.history().others().size() <= History.MAX_OTHERS) {
      return next;
    }
    ClusterState fair = next.hasLevel(RuleLevel.FAIR_HISTORY) ? dropOfLongest(next) : null;
    return fair == null ? dropOldest(next, spared) : fair;
  }

  /**
   * Drops a summary of the job that has the most, so that a job with fifty checkpoints in a second
   * does not push out those of its neighbours. Its aborted checkpoints are what somebody will look
   * for in the morning, so its oldest completed one goes instead. Returns null if the job has no
   * summary to spare whose files are gone.
   */
  private static @Nullable ClusterState dropOfLongest(ClusterState state) {
    JobState longest = null;
    for (JobState job : state.jobs().values()) {
      if (longest == null || job.checkpoints().all().size() > longest.checkpoints().all().size()) {
        longest = job;
      }
    }
    History.Entry entry = longest == null ? null : leastTelling(state.history(), longest);
    return entry == null
        ? null
        : ProtocolSteps.apply(
            state.withHistory(state.history().minus(entry)),
            entry.job(),
            new Cleanup.Forget(entry.checkpoint(), false));
  }

  private static History.@Nullable Entry leastTelling(History history, JobState job) {
    List<History.Entry> aborted = new ArrayList<>();
    for (CheckpointState checkpoint : job.checkpoints().values()) {
      History.Entry entry = History.Entry.of(job.id(), checkpoint);
      if (checkpoint.status() == CheckpointStatus.DISCARDED
          && history.others().containsKey(entry)) {
        if (checkpoint.wasCompleted()) {
          return entry;
        }
        aborted.add(entry);
        if (aborted.size() > History.ABORTED_OF_A_JOB) {
          break;
        }
      }
    }
    return aborted.isEmpty() ? null : aborted.get(0);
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
   * Drops the summary of the oldest ended checkpoint whose files are gone. Three kinds of
   * checkpoints are skipped. The first is a checkpoint whose files an unfinished incremental
   * checkpoint may still reuse. A job has at most a few of these. The second is a savepoint that
   * still has files. A user may delete a savepoint long after it was taken, and it is then among
   * the oldest entries at once. Without this exception, it could be forgotten before its files are
   * removed. The third is a checkpoint that the store must still show as given up.
   */
  private static ClusterState dropOldest(ClusterState state, Predicate<History.Entry> spared) {
    for (Map.Entry<History.Entry, History.Entry> each : state.history().others().entrySet()) {
      History.Entry entry = each.getKey();
      JobState job = state.job(entry.job());
      CheckpointState checkpoint = job == null ? null : job.checkpoint(entry.checkpoint());
      if (job == null || checkpoint == null) {
        return state.withHistory(state.history().minus(entry));
      }
      boolean mayRestart = state.hasLevel(RuleLevel.GIVEN_UP) && !job.status().isEnded();
      StepResult forgotten =
          ProtocolSteps.of(state, job, new Cleanup.Forget(entry.checkpoint(), mayRestart));
      if (forgotten.refusal() == null && !spared.test(entry)) {
        return ProtocolSteps.take(state.withHistory(state.history().minus(entry)), job, forgotten);
      }
    }
    return state;
  }
}
