package io.cairn.coordinator.state.rules.checkpoints;

import io.cairn.coordinator.protocol.AbortCause;
import io.cairn.coordinator.protocol.AbortReason;
import io.cairn.coordinator.protocol.CheckpointState;
import io.cairn.coordinator.protocol.CheckpointStatus;
import io.cairn.coordinator.protocol.Decision;
import io.cairn.coordinator.state.event.CheckpointEvent;
import io.cairn.coordinator.state.model.ClusterState;
import io.cairn.coordinator.state.model.JobState;
import io.cairn.coordinator.state.rules.ProtocolSteps;
import io.cairn.coordinator.state.rules.Verdict;
import io.cairn.coordinator.state.rules.attempts.SalvageRules;
import io.cairn.coordinator.state.rules.changes.ChangeRules;
import io.cairn.coordinator.state.rules.jobs.JobRules;
import io.cairn.coordinator.state.value.JobId;
import org.jspecify.annotations.Nullable;

/**
 * The rules for aborting a checkpoint at the request of the leader or a user. Timeouts are checked
 * against the clock in the replicated state.
 */
public final class AbortRules {
  private AbortRules() {}

  public static Verdict abort(ClusterState state, CheckpointEvent.AbortCheckpoint event) {
    JobState job = state.existing(event.job());
    CheckpointState open = job.checkpoint(event.checkpoint());
    if (open == null || !open.status().isUnfinished()) {
      return tooLate(state, event, open);
    }
    Verdict refusal = refuse(state, job, open, event.reason());
    if (refusal != null) {
      return refusal;
    }
    AbortCause cause = cause(event, open);
    return Verdict.accepted(abort(state, job.id(), open, cause, event.storeOutage()));
  }

  /**
   * Aborts an unfinished checkpoint of a job that has not ended, and applies all consequences for
   * the job.
   *
   * @param storeOutage whether an outage of a store has caused the abort
   */
  static ClusterState abort(
      ClusterState state, JobId id, CheckpointState open, AbortCause cause, boolean storeOutage) {
    ClusterState next = ProtocolSteps.apply(state, id, new Decision.Abort(open.id(), cause));
    return aborted(next, id, open, cause, storeOutage);
  }

  /** Applies the consequences for the job, after the protocol has aborted {@code open}. */
  static ClusterState aborted(
      ClusterState state, JobId id, CheckpointState open, AbortCause cause, boolean storeOutage) {
    ClusterState counted = FailureRules.count(state, id, open, cause, storeOutage);
    ClusterState on = ChangeRules.aborted(counted, id, open, cause);
    return JobRules.giveUpIfExhausted(ChangeRules.settleSalvage(on, id), id);
  }

  /**
   * Answers an abort of a checkpoint that has already ended. The leader's abort is ignored, but a
   * user gets an error.
   */
  private static Verdict tooLate(
      ClusterState state, CheckpointEvent.AbortCheckpoint event, @Nullable CheckpointState ended) {
    if (event.requestId().isEmpty()) {
      return Verdict.ignored(state, "checkpoint " + event.checkpoint() + " is not in progress");
    }
    return ended == null
        ? Verdict.notFound(
            state, event.job() + " has no checkpoint " + event.checkpoint() + " (any more)")
        : Verdict.conflict(
            state, "checkpoint " + ended.id() + " is not in progress, it is " + ended.status());
  }

  /**
   * Returns the cause of the abort. A task is blamed for a timeout only if its ack is still
   * missing. That is checked again here, because the ack may have arrived after the leader proposed
   * the abort.
   */
  private static AbortCause cause(CheckpointEvent.AbortCheckpoint event, CheckpointState open) {
    boolean blamed =
        event.reason() == AbortReason.TIMEOUT
            && event.task() >= 0
            && event.task() < open.taskCount()
            && !open.isAcked(event.task());
    return new AbortCause(
        event.reason(),
        event.detail(),
        blamed ? event.task() : AbortCause.NO_TASK,
        event.reason() == AbortReason.PERSON ? event.who() : "");
  }

  private static @Nullable Verdict refuse(
      ClusterState state, JobState job, CheckpointState open, AbortReason reason) {
    boolean due = state.elapsedMillis() >= job.deadlineElapsedMillis(open);
    return switch (reason) {
      case PERSON -> null;
      case TIMEOUT -> due ? null : Verdict.ignored(state, "its budget is not used up");
      case METADATA_FAILED ->
          due && open.status() == CheckpointStatus.COMMITTING
              ? null
              : Verdict.ignored(state, "its metadata may still be written");
      case TASK_LOST ->
          SalvageRules.isOver(state, job, open) ? null : notForProposers(state, reason);
      case DECLINED, NEWER_ATTEMPT, NEWER_COMPLETION, JOB_ENDED, FILES_GONE ->
          notForProposers(state, reason);
    };
  }

  private static Verdict notForProposers(ClusterState state, AbortReason reason) {
    return Verdict.invalid(state, reason + " is not for proposers to say");
  }
}
