package io.cairn.coordinator.state.rules.checkpoints;

import io.cairn.coordinator.protocol.AbortCause;
import io.cairn.coordinator.protocol.AbortReason;
import io.cairn.coordinator.protocol.CheckpointState;
import io.cairn.coordinator.protocol.Cleanup;
import io.cairn.coordinator.protocol.StepResult;
import io.cairn.coordinator.state.event.CheckpointEvent;
import io.cairn.coordinator.state.model.ClusterState;
import io.cairn.coordinator.state.model.JobState;
import io.cairn.coordinator.state.rules.ProtocolSteps;
import io.cairn.coordinator.state.rules.Verdict;

/**
 * The rules for snapshot files that checkpoints need, but that something outside Cairn has deleted
 * or damaged. No checkpoint that refers to such a file can complete, and the next checkpoint
 * uploads everything again.
 */
public final class MissingRules {
  private MissingRules() {}

  public static Verdict found(ClusterState state, CheckpointEvent.FilesMissing event) {
    JobState known = state.job(event.job());
    if (known == null) {
      return Verdict.ignored(state, "no " + event.job());
    }
    // The agents may be building the reserved checkpoint on these files.
    JobState job = ReservationRules.withReservedBegun(state, known);
    StepResult step = ProtocolSteps.of(state, job, new Cleanup.FilesMissing(event.segments()));
    if (step.refusal() != null) {
      return Verdict.ignored(state, "that is known");
    }
    ClusterState next = ProtocolSteps.take(state, job, step);
    for (CheckpointState open : job.unfinished()) {
      JobState now = next.existing(job.id());
      // the previous abort may have ended this checkpoint too
      if (now.unfinished().contains(open) && now.checkpoints().isDoomed(open)) {
        next = abort(next, now, open);
      }
    }
    return Verdict.accepted(next);
  }

  private static ClusterState abort(ClusterState state, JobState job, CheckpointState open) {
    String detail = job.files().missing().all().iterator().next() + " is gone from the blob store";
    AbortCause cause = AbortCause.of(AbortReason.FILES_GONE, detail);
    return AbortRules.abort(state, job.id(), open, cause, false);
  }
}
