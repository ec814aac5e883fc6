package io.cairn.coordinator.checkpoint.rules;

import io.cairn.coordinator.checkpoint.state.AttemptState;
import io.cairn.coordinator.checkpoint.state.AttemptStatus;
import io.cairn.coordinator.checkpoint.state.ClusterState;
import io.cairn.coordinator.checkpoint.state.JobState;
import io.cairn.coordinator.checkpoint.state.JobStatus;
import io.cairn.coordinator.protocol.AbortCause;
import io.cairn.coordinator.protocol.AbortReason;
import io.cairn.coordinator.protocol.CheckpointKind;
import io.cairn.coordinator.protocol.CheckpointState;
import org.jspecify.annotations.Nullable;

/**
 * The move of a job off an agent that is being drained, or {@linkplain MoveRules to other agents}.
 * Its cut is requested again until it completes, because the sources stay stopped from the first
 * request on.
 */
public record PendingDrain(@Override JobState job) implements JobChange {
  @Override
  public CheckpointKind checkpointKind() {
    return CheckpointKind.RELOCATION;
  }

  @Override
  public Phase phase() {
    AttemptState attempt = job.attempt();
    return attempt != null && attempt.relocating() ? Phase.CUTTING : Phase.REQUESTED;
  }

  /** Excludes nothing, because every other change moves the job off the agent too. */
  @Override
  public @Nullable String excludes(CheckpointKind wanted) {
    return null;
  }

  @Override
  public @Nullable String forbids(CheckpointKind kind) {
    return kind == CheckpointKind.PERIODIC && phase() == Phase.CUTTING
        ? "the job is being moved off an agent"
        : null;
  }

  /** Ends the attempt. The next one is due at once. */
  @Override
  public ClusterState completed(ClusterState state, CheckpointState cut) {
    AttemptState attempt = job.attempt();
    if (attempt == null
        || job.status() != JobStatus.RUNNING
        || !attempt.number().equals(cut.attempt())) {
      return state;
    }
    AbortCause cause = AbortCause.of(AbortReason.NEWER_ATTEMPT, "the job is moved off an agent");
    ClusterState next = AttemptEnd.withReason(state, job, cause.detail(), cause);
    return next.with(next.existing(job.id()).withAttempt(attempt.withStatus(AttemptStatus.ENDED)));
  }
}
