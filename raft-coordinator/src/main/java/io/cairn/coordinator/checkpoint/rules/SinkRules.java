package io.cairn.coordinator.checkpoint.rules;

import io.cairn.coordinator.checkpoint.event.CheckpointEvent;
import io.cairn.coordinator.checkpoint.graph.JobGraph;
import io.cairn.coordinator.checkpoint.graph.OperatorNode;
import io.cairn.coordinator.checkpoint.state.AttemptState;
import io.cairn.coordinator.checkpoint.state.ClusterState;
import io.cairn.coordinator.checkpoint.state.JobState;
import io.cairn.coordinator.checkpoint.state.JobStatus;
import io.cairn.coordinator.checkpoint.value.AttemptTask;
import io.cairn.coordinator.checkpoint.value.JobId;
import io.cairn.coordinator.protocol.CheckpointState;
import io.cairn.coordinator.protocol.value.CheckpointId;

/**
 * The rules for a sink task's confirmation that it has committed its output up to a checkpoint. A
 * job finishes when every sink task has confirmed the job's final checkpoint.
 */
final class SinkRules {
  private SinkRules() {}

  static Verdict committed(ClusterState state, CheckpointEvent.SinkCommitted event) {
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
    return Verdict.accepted(finishIfDone(state.with(job.withAttempt(next)), job.id()));
  }

  /**
   * Records that the job's final checkpoint has completed. The job then waits for the sinks to
   * confirm it.
   */
  static ClusterState finalCompleted(ClusterState state, JobId id, CheckpointState completed) {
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
  static ClusterState finishIfDone(ClusterState state, JobId id) {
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
