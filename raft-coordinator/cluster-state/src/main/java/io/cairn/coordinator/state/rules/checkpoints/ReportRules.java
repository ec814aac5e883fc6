package io.cairn.coordinator.state.rules.checkpoints;

import io.cairn.coordinator.protocol.AbortCause;
import io.cairn.coordinator.protocol.AbortReason;
import io.cairn.coordinator.protocol.Acknowledge;
import io.cairn.coordinator.protocol.CheckpointState;
import io.cairn.coordinator.protocol.Command;
import io.cairn.coordinator.protocol.Refusal;
import io.cairn.coordinator.protocol.StepResult;
import io.cairn.coordinator.protocol.Taking;
import io.cairn.coordinator.protocol.TaskAttempts;
import io.cairn.coordinator.state.event.CheckpointEvent;
import io.cairn.coordinator.state.event.JobEvent;
import io.cairn.coordinator.state.graph.FailoverRegions;
import io.cairn.coordinator.state.graph.JobGraph;
import io.cairn.coordinator.state.model.AttemptState;
import io.cairn.coordinator.state.model.ClusterState;
import io.cairn.coordinator.state.model.JobState;
import io.cairn.coordinator.state.rules.ProtocolSteps;
import io.cairn.coordinator.state.rules.Verdict;
import io.cairn.coordinator.state.value.TaskPhase;

/** Hands the reports and acks of tasks to the checkpoint protocol. */
public final class ReportRules {
  private ReportRules() {}

  /** Applies a task's report of the phase STARTED, LOCAL or DECLINED. */
  public static Verdict report(ClusterState state, JobEvent.TaskStatusUpdate event) {
    JobState job = state.job(event.job());
    if (job == null) {
      return RefusalTexts.noSuchCheckpoint(state);
    }
    if (event.phase() == TaskPhase.DECLINED) {
      return decline(state, job, event);
    }
    Command report =
        new Taking.Report(
            event.checkpoint(),
            event.attempt(),
            event.task(),
            event.phase() == TaskPhase.LOCAL,
            state.wallMillis(),
            runs(job));
    return verdict(state, job, report, "reported already");
  }

  private static Verdict decline(
      ClusterState state, JobState job, JobEvent.TaskStatusUpdate event) {
    JobGraph graph = job.spec().graph();
    int task = event.task();
    String detail = (graph.hasTask(task) ? graph.taskName(task) : "") + ": " + event.reason();
    AbortCause cause =
        new AbortCause(AbortReason.DECLINED, detail, task, "", event.uploadRefused());
    Command decline =
        new Taking.Decline(event.checkpoint(), event.attempt(), task, cause, runs(job));
    Verdict verdict = verdict(state, job, decline, "reported already");
    if (!verdict.outcome().isAccepted()) {
      return verdict;
    }
    CheckpointState open = job.existing(event.checkpoint());
    return Verdict.accepted(
        AbortRules.aborted(verdict.next(), job.id(), open, cause, event.storeOutage()));
  }

  /** Applies one or several acks. */
  public static Verdict acknowledge(ClusterState state, CheckpointEvent.Acked event) {
    JobState job = state.job(event.job());
    if (job == null || event.acks().isEmpty()) {
      return RefusalTexts.noSuchCheckpoint(state);
    }
    Command acks = new Acknowledge(event.checkpoint(), event.attempt(), event.acks(), runs(job));
    return verdict(state, job, acks, "acknowledged already");
  }

  private static Verdict verdict(
      ClusterState state, JobState job, Command command, String repeated) {
    StepResult step = ProtocolSteps.of(state, job, command);
    Refusal refusal = step.refusal();
    return refusal == null
        ? Verdict.accepted(ProtocolSteps.take(state, job, step))
        : RefusalTexts.ofTask(state, job, refusal, repeated);
  }

  /**
   * Tells the protocol which run of each task counts. A failover region that kept running while
   * others restarted began in an older attempt than the one that takes the checkpoint.
   */
  public static TaskAttempts runs(JobState job) {
    AttemptState attempt = job.attempt();
    if (attempt == null || attempt.regions().isWhole()) {
      return TaskAttempts.WHOLE;
    }
    JobGraph graph = job.spec().graph();
    FailoverRegions regions = new FailoverRegions(graph);
    return (checkpoint, task) ->
        attempt.number().equals(checkpoint.attempt()) && graph.hasTask(task)
            ? attempt.regions().attempt(regions.of(task))
            : checkpoint.attempt();
  }
}
