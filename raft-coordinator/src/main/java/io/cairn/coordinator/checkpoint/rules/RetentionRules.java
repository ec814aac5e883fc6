package io.cairn.coordinator.checkpoint.rules;

import io.cairn.coordinator.checkpoint.event.CheckpointEvent;
import io.cairn.coordinator.checkpoint.setting.Setting;
import io.cairn.coordinator.checkpoint.state.ClusterState;
import io.cairn.coordinator.checkpoint.state.JobState;
import io.cairn.coordinator.checkpoint.value.JobId;
import io.cairn.coordinator.protocol.CheckpointState;
import io.cairn.coordinator.protocol.Cleanup;
import io.cairn.coordinator.protocol.Command;
import io.cairn.coordinator.protocol.Retention;
import io.cairn.coordinator.protocol.StepResult;

/** Tells the protocol which completed checkpoints a job keeps, and which files are gone. */
final class RetentionRules {
  private RetentionRules() {}

  /** Returns the job's retention: what its policy retains, and what a rollback needs. */
  static Retention of(ClusterState state, JobState job) {
    return new Retention(job.policy().get(Setting.RETAINED), id -> KeptCuts.keeps(state, job, id));
  }

  /** Subsumes the checkpoints that the job's retention does not keep. */
  static ClusterState subsume(ClusterState state, JobId id) {
    return ProtocolSteps.apply(state, id, new Cleanup.Retain(of(state, state.existing(id))));
  }

  /** Records that the leader has deleted condemned segments, and the metadata of checkpoints. */
  static Verdict deleted(ClusterState state, CheckpointEvent.FilesDeleted event) {
    JobState job = state.job(event.job());
    if (job == null) {
      return Verdict.ignored(state, "no " + event.job());
    }
    Command deleted = new Cleanup.FilesDeleted(event.segments(), event.checkpoints());
    StepResult step = ProtocolSteps.of(state, job, deleted);
    if (step.refusal() != null) {
      return Verdict.ignored(state, "nothing of it was condemned");
    }
    ClusterState next = ProtocolSteps.take(state, job, step);
    for (CheckpointState ended : job.discardable()) {
      // The history could not drop a savepoint while it still had files.
      if (ended.hasOwnDirectory() && !step.next().existing(ended.id()).hasOwnDirectory()) {
        next = HistoryRules.trim(next);
      }
    }
    return Verdict.accepted(next);
  }
}
