package io.cairn.coordinator.state.rules.jobs;

import io.cairn.api.SinceLevel;
import io.cairn.coordinator.protocol.AbortCause;
import io.cairn.coordinator.state.event.JobEvent;
import io.cairn.coordinator.state.failure.Failure;
import io.cairn.coordinator.state.graph.JobGraph;
import io.cairn.coordinator.state.model.AttemptState;
import io.cairn.coordinator.state.model.ClusterState;
import io.cairn.coordinator.state.model.JobState;
import io.cairn.coordinator.state.model.JobStatus;
import io.cairn.coordinator.state.value.TaskPhase;

/** Adds each failure of a job to the job's history, whatever the other rules make of it. */
public final class FailureHistoryRules {
  private FailureHistoryRules() {}

  /**
   * Records a task's report if it is a failure of a task that is running or being deployed. A
   * repeated report is not counted again, because the first one has ended the task's attempt.
   */
  public static ClusterState reported(ClusterState state, JobEvent.TaskStatusUpdate event) {
    JobState job = state.job(event.job());
    AttemptState attempt = job == null ? null : job.attempt();
    if (event.phase() != TaskPhase.FAILED || job == null || attempt == null) {
      return state;
    }
    JobGraph graph = job.spec().graph();
    int task = event.task();
    if (!graph.hasTask(task) || !attempt.has(event.attempt(), task, graph)) {
      return state;
    }
    String agent = attempt.placement().get(task).agent().value();
    Failure.Occurrence when = now(state, job, graph.taskName(task), agent);
    Failure failure =
        Failure.once(graph.operatorOf(task).id(), event.reason(), event.trace(), when);

    return state.with(with(state, job, failure));
  }

  /** Records the cause of a failed attempt, unless a task has reported it. */
  static JobState noticed(ClusterState state, JobState job, AbortCause cause) {
    return cause.hasTask()
        ? job
        : with(state, job, Failure.once("", cause.detail(), "", now(state, job, "", "")));
  }

  private static Failure.Occurrence now(
      ClusterState state, JobState job, String task, String agent) {
    long since = job.counters().statusSinceWallMillis();
    boolean ran = job.status() == JobStatus.RUNNING && since > 0;
    long ranMillis = ran ? state.millisSince(since, job.counters().statusSinceElapsedMillis()) : 0;
    return new Failure.Occurrence(
        state.wallMillis(), job.attemptNumber(), task, agent, ranMillis, state.elapsedStamp());
  }

  private static JobState with(ClusterState state, JobState job, Failure failure) {
    return state.hasLevel(SinceLevel.FAILURE_HISTORY)
        ? job.withCounters(job.counters().withHistory(job.counters().history().plus(failure)))
        : job;
  }
}
