package io.cairn.coordinator.checkpoint.rules;

import io.cairn.coordinator.checkpoint.event.CheckpointEvent;
import io.cairn.coordinator.checkpoint.failure.RestartBudget;
import io.cairn.coordinator.checkpoint.snapshot.MetadataStamp;
import io.cairn.coordinator.checkpoint.state.AbortCause;
import io.cairn.coordinator.checkpoint.state.AbortReason;
import io.cairn.coordinator.checkpoint.state.CheckpointState;
import io.cairn.coordinator.checkpoint.state.CheckpointStatus;
import io.cairn.coordinator.checkpoint.state.ClusterState;
import io.cairn.coordinator.checkpoint.state.JobState;
import java.util.function.Predicate;

/** The rules for completing a checkpoint once its metadata is durable. */
final class CompletionRules {
  private CompletionRules() {}

  static Verdict durable(ClusterState state, CheckpointEvent.MetadataDurable event) {
    JobState job = state.job(event.job());
    CheckpointState open = job == null ? null : job.checkpoint(event.checkpoint());
    if (job == null || open == null || open.status() != CheckpointStatus.COMMITTING) {
      return Verdict.ignored(state, "checkpoint " + event.checkpoint() + " is not COMMITTING");
    }
    if (event.length() <= 0) {
      return Verdict.invalid(state, "the metadata is empty");
    }
    // COMMIT POINT: the log entry with this event completes the checkpoint. Unless it is a
    // SAVEPOINT, sinks then commit up to it.
    CheckpointState completed =
        open.completed(state.elapsedMillis(), new MetadataStamp(event.length(), event.crc32c()));
    if (!completed.kind().isProgress()) {
      return SavepointRules.completed(state, job, completed);
    }
    JobState decided =
        FailureRules.forget(job)
            .with(completed)
            .withNewestCompleted(completed.id())
            .withSavepoints(job.savepoints().withoutForeignHandles())
            .withCounters(
                job.holdsState(completed) ? job.counters().plusCompleted() : job.counters())
            .withBudget(new RestartBudget(0, job.budget().notBeforeElapsedMillis()));
    ClusterState next = state.with(Retention.releaseIfUnpinned(decided, open.base()));
    String why = "checkpoint " + completed.id() + " completed";
    Predicate<CheckpointState> older =
        other -> other.kind().isProgress() && other.id().compareTo(completed.id()) < 0;
    next = Ending.abortAll(next, job, older, AbortCause.of(AbortReason.NEWER_COMPLETION, why));
    next = Retention.subsume(next, job.id());
    next = SinkRules.finalCompleted(next, job.id(), completed);
    JobChange change = JobChange.cutBy(next, next.existing(job.id()), completed.kind());
    next = change == null ? next : change.completed(next, completed);
    return Verdict.accepted(SalvageRules.settle(next, job.id()));
  }
}
