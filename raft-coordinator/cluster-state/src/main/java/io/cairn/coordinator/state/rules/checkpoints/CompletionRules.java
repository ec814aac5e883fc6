package io.cairn.coordinator.state.rules.checkpoints;

import io.cairn.coordinator.protocol.CheckpointState;
import io.cairn.coordinator.protocol.Command;
import io.cairn.coordinator.protocol.Decision;
import io.cairn.coordinator.protocol.Refusal;
import io.cairn.coordinator.protocol.StepResult;
import io.cairn.coordinator.protocol.snapshot.MetadataStamp;
import io.cairn.coordinator.protocol.value.CheckpointId;
import io.cairn.coordinator.state.event.CheckpointEvent;
import io.cairn.coordinator.state.failure.RestartBudget;
import io.cairn.coordinator.state.model.ClusterState;
import io.cairn.coordinator.state.model.JobState;
import io.cairn.coordinator.state.rules.ProtocolSteps;
import io.cairn.coordinator.state.rules.TimingRules;
import io.cairn.coordinator.state.rules.Verdict;
import io.cairn.coordinator.state.rules.changes.ChangeRules;
import io.cairn.coordinator.state.rules.jobs.JobRules;
import io.cairn.coordinator.state.rules.jobs.SinkRules;
import io.cairn.coordinator.state.rules.restores.RetentionRules;
import io.cairn.coordinator.state.value.JobId;

/** Has the protocol complete a checkpoint whose metadata is durable, and reacts for the job. */
public final class CompletionRules {
  private CompletionRules() {}

  public static Verdict durable(ClusterState state, CheckpointEvent.MetadataDurable event) {
    CheckpointId id = event.checkpoint();
    JobState job = state.job(event.job());
    if (job == null) {
      return notCommitting(state, id);
    }
    MetadataStamp stamp = new MetadataStamp(event.length(), event.crc32c());
    CheckpointState open = job.checkpoint(id);
    if (stamp.equals(MetadataStamp.IN_SEGMENTS)
        && (open == null || !FrequentCheckpoints.needsNoFile(state, job, open))) {
      return Verdict.ignored(state, "checkpoint " + id + " cannot complete without a file");
    }
    Command complete =
        new Decision.Complete(
            id,
            stamp,
            event.lacksReplicas(),
            RetentionRules.of(state, job),
            "checkpoint " + id + " completed");
    StepResult step = ProtocolSteps.of(state, job, complete);
    Refusal refusal = step.refusal();
    if (refusal != null) {
      return refusal.reason() == Refusal.Reason.EMPTY_METADATA
          ? Verdict.invalid(state, "the metadata is empty")
          : notCommitting(state, id);
    }
    CheckpointState completed = step.next().existing(id);
    JobState counted =
        job.holdsState(completed) ? job.withCounters(job.counters().plusCompleted()) : job;
    return Verdict.accepted(
        completed.kind().isProgress()
            ? progressed(
                TimingRules.completed(ProtocolSteps.take(state, forgiven(counted), step), event),
                job.id(),
                completed)
            : JobRules.giveUpIfExhausted(
                TimingRules.completed(ProtocolSteps.take(state, counted, step), event), job.id()));
  }

  private static Verdict notCommitting(ClusterState state, CheckpointId id) {
    return Verdict.ignored(state, "checkpoint " + id + " is not COMMITTING");
  }

  /** A job that makes progress has its failures forgiven, and no longer needs its origin. */
  private static JobState forgiven(JobState job) {
    return FailureRules.forget(job)
        .withSavepoints(job.savepoints().withoutForeignHandles())
        .withBudget(new RestartBudget(0, job.budget().notBeforeElapsedMillis()));
  }

  /** The checkpoint may be the end of the job, or the one to be salvaged. */
  private static ClusterState progressed(ClusterState state, JobId id, CheckpointState completed) {
    return ChangeRules.settleSalvage(SinkRules.finalCompleted(state, id, completed), id);
  }
}
