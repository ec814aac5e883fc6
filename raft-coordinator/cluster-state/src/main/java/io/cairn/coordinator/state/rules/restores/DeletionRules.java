package io.cairn.coordinator.state.rules.restores;

import io.cairn.coordinator.protocol.CheckpointState;
import io.cairn.coordinator.protocol.Cleanup;
import io.cairn.coordinator.protocol.SavepointInfo;
import io.cairn.coordinator.protocol.value.CheckpointId;
import io.cairn.coordinator.state.event.CheckpointEvent;
import io.cairn.coordinator.state.model.ClusterState;
import io.cairn.coordinator.state.model.CommittedOutput;
import io.cairn.coordinator.state.model.ForeignCheckpoint;
import io.cairn.coordinator.state.model.JobState;
import io.cairn.coordinator.state.model.JobStatus;
import io.cairn.coordinator.state.rules.HistoryRules;
import io.cairn.coordinator.state.rules.ProtocolSteps;
import io.cairn.coordinator.state.rules.Verdict;
import io.cairn.coordinator.state.value.JobId;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The rules by which a user deletes the checkpoints of an ended job, for example because they hold
 * a key that must be erased. The checkpoints become SUBSUMED, and the leader then deletes their
 * files. A request takes effect as a whole or not at all.
 */
public final class DeletionRules {
  private DeletionRules() {}

  public static Verdict delete(ClusterState state, CheckpointEvent.CheckpointsDeleted event) {
    JobState job = state.job(event.job());
    if (job == null) {
      return Verdict.notFound(state, "no " + event.job());
    }
    if (!job.status().isEnded()) {
      return Verdict.conflict(
          state,
          "%s is %s and needs its checkpoints; only those of an ended job can be deleted"
              .formatted(job.id(), job.status()));
    }
    List<CheckpointState> doomed =
        job.completed().stream()
            .filter(each -> !each.kind().isSavepoint())
            .filter(each -> event.checkpoint().isNone() || each.id().equals(event.checkpoint()))
            .toList();
    if (doomed.isEmpty() && !event.checkpoint().isNone()) {
      return Verdict.notFound(state, absence(job, event.checkpoint()));
    }
    ClusterState next = state;
    for (CheckpointState checkpoint : doomed) {
      JobState user = user(state, job.id(), checkpoint.id());
      if (user != null) {
        return Verdict.conflict(
            state,
            "%s restores checkpoint %s of %s until it has a completed checkpoint of its own"
                .formatted(user.id(), checkpoint.id(), job.id()));
      }
      next = ProtocolSteps.apply(next, job.id(), new Cleanup.Delete(checkpoint.id(), "", true));
    }
    String loss = event.force() ? null : loss(state, next, job);
    return loss != null
        ? Verdict.conflict(state, loss)
        // The handle in a task's row contains the whole state if that is tiny.
        : Verdict.accepted(HistoryRules.dropRows(next, job.id()), doomed.size());
  }

  private static String absence(JobState job, CheckpointId id) {
    SavepointInfo info =
        job.completed().stream()
            .filter(each -> each.id().equals(id))
            .findFirst()
            .map(CheckpointState::savepoint)
            .orElse(null);
    return info == null
        ? job.id() + " retains no checkpoint " + id
        : "checkpoint %s of %s is a savepoint; delete it with 'cairn savepoint delete %s %s'"
            .formatted(id, job.id(), job.id(), info.name());
  }

  /** Returns a job that was submitted or restored from the checkpoint and still reads its files. */
  private static @Nullable JobState user(ClusterState state, JobId job, CheckpointId id) {
    for (JobState other : state.jobs().values()) {
      ForeignCheckpoint from = other.savepoints().foreign();
      if (from != null
          && from.clusterId().equals(state.clusterId())
          && from.job().equals(job)
          && from.checkpoint().equals(id)
          && !other.status().isEnded()
          && other.newestCompleted().isNone()) {
        return other;
      }
    }
    return RestoreRules.user(state, job, id::equals);
  }

  /** Returns a refusal if a name could continue exactly before the deletion, and not after it. */
  private static @Nullable String loss(ClusterState before, ClusterState after, JobState job) {
    for (NameHistory history : NameHistory.around(before, Set.of(job.id()))) {
      CommittedOutput output = history.output();
      // Until the job is FINISHED, its FINAL checkpoint may name output that is not yet committed.
      boolean done = output == null || (output.endOfInput() && job.status() == JobStatus.FINISHED);
      if (!done
          && !history.matching().isEmpty()
          && NameHistory.of(after, history.name()).matching().isEmpty()) {
        return ("%s is the only state from which %s can continue. Without it, the job starts only"
                + " with --older or --fresh, and repeats output; --force accepts that")
            .formatted(history.matching().get(0).shown(), history.name());
      }
    }
    return null;
  }
}
