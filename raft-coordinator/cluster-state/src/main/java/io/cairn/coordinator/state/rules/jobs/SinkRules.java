package io.cairn.coordinator.state.rules.jobs;

import io.cairn.coordinator.protocol.CheckpointState;
import io.cairn.coordinator.protocol.value.CheckpointId;
import io.cairn.coordinator.state.event.CheckpointEvent;
import io.cairn.coordinator.state.graph.JobGraph;
import io.cairn.coordinator.state.graph.OperatorNode;
import io.cairn.coordinator.state.model.AttemptState;
import io.cairn.coordinator.state.model.ClusterState;
import io.cairn.coordinator.state.model.JobState;
import io.cairn.coordinator.state.model.JobStatus;
import io.cairn.coordinator.state.rules.TimingRules;
import io.cairn.coordinator.state.rules.Verdict;
import io.cairn.coordinator.state.value.AttemptTask;
import io.cairn.coordinator.state.value.JobId;

/**
 * The rules for a sink task's confirmation that it has committed its output up to a checkpoint. A
 * job finishes when every sink task has confirmed the job's final checkpoint.
 */
public final class SinkRules {
  private SinkRules() {}

  public static Verdict committed(ClusterState state, CheckpointEvent.SinkCommitted event) {
    JobState job = state.job(event.job());
    AttemptState attempt = job == null ? null : job.attempt();
    if (job == null || attempt == null) {
      return Verdict.ignored(state, "attempt " + event.attempt() + " is not live");
    }
    JobGraph graph = job.spec().graph();
    if (!graph.hasTask(event.task()) || !graph.isSink(event.task())) {
      return Verdict.ignored(state, "task " + event.task() + " is no sink");
    }
    if (!attempt.has(event.attempt(), event.task(), graph)) {
      return Verdict.ignored(state, "attempt " + event.attempt() + " is not live");
    }
    if (event.checkpoint().compareTo(job.newestCompleted()) > 0) {
      return Verdict.ignored(state, "checkpoint " + event.checkpoint() + " is not completed");
    }
    AttemptTask known = attempt.tasks().get(event.task());
    CheckpointId before = known == null ? CheckpointId.NONE : known.committed();
    if (event.checkpoint().compareTo(before) <= 0) {
      return Verdict.ignored(state, "confirmed already");
    }
    if (known == null) {
      return Verdict.ignored(state, "the task has not reported RUNNING");
    }
    AttemptTask row = new AttemptTask(event.task(), known.phase(), event.checkpoint());
    CheckpointId last = attempt.finalCompleted();
    boolean finalOne =
        !last.isNone() && before.compareTo(last) < 0 && event.checkpoint().compareTo(last) >= 0;
    AttemptState next = attempt.withCommit(row, finalOne);
    ClusterState timed = TimingRules.committed(state.with(job.withAttempt(next)), event);
    return Verdict.accepted(finishIfDone(timed, job.id()));
  }

  /**
   * Records that the job's final checkpoint has completed. The job then waits for the sinks to
   * confirm it.
   */
  public static ClusterState finalCompleted(
      ClusterState state, JobId id, CheckpointState completed) {
    JobState job = state.existing(id);
    AttemptState attempt = job.attempt();
    if (!completed.kind().endsJob()
        || attempt == null
        || job.status() != JobStatus.STOPPING
        || !attempt.number().equals(completed.attempt())) {
      return state;
    }
    return finishIfDone(
        state.with(job.withAttempt(attempt.withFinalCompleted(completed.id()))), id);
  }

  /** Ends the job as FINISHED if all sinks have confirmed the final checkpoint. */
  public static ClusterState finishIfDone(ClusterState state, JobId id) {
    JobState job = state.existing(id);
    AttemptState attempt = job.attempt();
    boolean done =
        attempt != null
            && job.status() == JobStatus.STOPPING
            && !attempt.finalCompleted().isNone()
            && attempt.sinksDone() == job.spec().graph().countOf(OperatorNode.Kind.SINK);
    return done ? JobRules.end(state, job, JobStatus.FINISHED, "") : state;
  }
}
