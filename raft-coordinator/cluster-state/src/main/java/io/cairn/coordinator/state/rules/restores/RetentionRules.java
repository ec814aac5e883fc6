package io.cairn.coordinator.state.rules.restores;

import io.cairn.coordinator.protocol.CheckpointState;
import io.cairn.coordinator.protocol.Cleanup;
import io.cairn.coordinator.protocol.Command;
import io.cairn.coordinator.protocol.Retention;
import io.cairn.coordinator.protocol.StepResult;
import io.cairn.coordinator.state.event.CheckpointEvent;
import io.cairn.coordinator.state.model.ClusterState;
import io.cairn.coordinator.state.model.JobState;
import io.cairn.coordinator.state.rules.HistoryRules;
import io.cairn.coordinator.state.rules.ProtocolSteps;
import io.cairn.coordinator.state.rules.Verdict;
import io.cairn.coordinator.state.setting.Setting;
import io.cairn.coordinator.state.value.JobId;

/** Tells the protocol which completed checkpoints a job keeps, and which files are gone. */
public final class RetentionRules {
  private RetentionRules() {}

  /** Returns the job's retention: what its policy retains, and what a rollback needs. */
  public static Retention of(ClusterState state, JobState job) {
    return new Retention(job.policy().get(Setting.RETAINED), id -> KeptCuts.keeps(state, job, id));
  }

  /** Subsumes the checkpoints that the job's retention does not keep. */
  public static ClusterState subsume(ClusterState state, JobId id) {
    return ProtocolSteps.apply(state, id, new Cleanup.Retain(of(state, state.existing(id))));
  }

  /** Records that the leader has deleted condemned segments, and the metadata of checkpoints. */
  public static Verdict deleted(ClusterState state, CheckpointEvent.FilesDeleted event) {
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
