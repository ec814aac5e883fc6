package io.cairn.coordinator.state.rules.attempts;

import io.cairn.api.SinceLevel;
import io.cairn.coordinator.protocol.AbortCause;
import io.cairn.coordinator.protocol.AbortReason;
import io.cairn.coordinator.protocol.value.CheckpointId;
import io.cairn.coordinator.state.event.JobEvent;
import io.cairn.coordinator.state.graph.JobGraph;
import io.cairn.coordinator.state.graph.OperatorNode;
import io.cairn.coordinator.state.model.AttemptState;
import io.cairn.coordinator.state.model.AttemptStatus;
import io.cairn.coordinator.state.model.ClusterState;
import io.cairn.coordinator.state.model.JobState;
import io.cairn.coordinator.state.model.JobStatus;
import io.cairn.coordinator.state.rules.Verdict;
import io.cairn.coordinator.state.rules.changes.ChangeRules;
import io.cairn.coordinator.state.rules.changes.RescaleRules;
import io.cairn.coordinator.state.rules.changes.StopRules;
import io.cairn.coordinator.state.rules.jobs.FailureHistoryRules;
import io.cairn.coordinator.state.rules.jobs.JobRules;
import io.cairn.coordinator.state.rules.jobs.SinkRules;
import io.cairn.coordinator.state.value.AttemptTask;
import io.cairn.coordinator.state.value.RuleLevel;
import io.cairn.coordinator.state.value.TaskPhase;
import org.jspecify.annotations.Nullable;

/**
 * The rules for a task's reports that it is running, has reached the end of its input, or has
 * failed.
 */
public final class TaskRules {
  private TaskRules() {}

  public static Verdict report(ClusterState state, JobEvent.TaskStatusUpdate event) {
    return apply(FailureHistoryRules.reported(state, event), event);
  }

  private static Verdict apply(ClusterState state, JobEvent.TaskStatusUpdate event) {
    JobState job = state.job(event.job());
    if (job == null) {
      return Verdict.ignored(state, "no " + event.job());
    }
    AttemptState attempt = job.attempt();
    JobGraph graph = job.spec().graph();
    if (!graph.hasTask(event.task())) {
      return Verdict.ignored(state, "no task " + event.task());
    }
    if (attempt == null || !attempt.has(event.attempt(), event.task(), graph)) {
      return Verdict.ignored(state, "attempt " + event.attempt() + " is not live");
    }
    AttemptTask known = attempt.tasks().get(event.task());
    if (event.phase() == TaskPhase.FAILED) {
      return Verdict.accepted(failed(state, job, attempt, event));
    }
    boolean atEnd = event.phase() == TaskPhase.END_OF_INPUT;
    if (atEnd && !graph.isSource(event.task())) {
      return Verdict.ignored(state, "only a source has an end of input");
    }
    if (known != null && (!atEnd || known.phase() == TaskPhase.END_OF_INPUT)) {
      return Verdict.ignored(state, "reported already");
    }
    CheckpointId committed = known == null ? CheckpointId.NONE : known.committed();
    AttemptState next =
        attempt.withTask(
            new AttemptTask(event.task(), event.phase(), committed),
            attempt.running() + (known == null ? 1 : 0),
            attempt.sourcesAtEnd() + (atEnd ? 1 : 0));
    ClusterState advanced = state.with(advance(state.elapsedMillis(), job, next));
    return Verdict.accepted(
        job.savepoints().stop() == null ? advanced : SinkRules.finishIfDone(advanced, job.id()));
  }

  private static ClusterState failed(
      ClusterState state, JobState job, AttemptState attempt, JobEvent.TaskStatusUpdate event) {
    String failure = job.spec().graph().taskName(event.task()) + " failed: " + event.reason();
    // Damage to the checkpoint holds a rescaled job, because no parallelism could restore it.
    if (job.versions().starting() != null || !HoldRules.isDamage(attempt, event)) {
      boolean unfit = failsOnState(job, attempt.tasks().get(event.task()), event);
      ClusterState unchanged = ChangeRules.takeBack(state, job, failure, unfit);
      if (unchanged != null) {
        return unchanged;
      }
    }
    if (!attempt.status().isLive()) {
      return RegionRules.failMore(state, job, task -> task == event.task());
    }
    boolean excused = event.storeOutage() || runsOnExcludedAgent(state, attempt);
    JobState kept = JobRules.excusedIf(excused, state, RescaleRules.takenBack(job));
    boolean back = job.scale().unproven();
    String reason = back ? RescaleRules.TAKEN_BACK + failure : failure;
    AbortCause cause = AbortCause.of(AbortReason.TASK_LOST, reason, event.task());
    ClusterState next = state.with(kept);
    if (HoldRules.isDamage(attempt, event)) {
      return HoldRules.damaged(next, kept, cause);
    }
    boolean fatal = event.fatal() && state.members().format() >= RuleLevel.FATAL_FAILURES;
    if (fatal || (event.incurable() && !back && isNew(state, job))) {
      return AttemptFailures.failForGood(next, kept, cause);
    }
    return RegionRules.fail(
        next, kept, task -> back || task == event.task(), cause, event.salvage());
  }

  /**
   * Returns whether the job is deploying and has completed no checkpoint. Only such a job fails
   * permanently as soon as a task reports a failure that no retry can fix.
   */
  private static boolean isNew(ClusterState state, JobState job) {
    return state.members().format() >= SinceLevel.FAILOVER_REGIONS
        && job.status() == JobStatus.DEPLOYING
        && job.newestCompleted().isNone()
        && job.versions().inProgress() == null;
  }

  /**
   * Updates the job's status. The job is RUNNING once all tasks run. It becomes STOPPING if all
   * sources have also ended, or if it is to stop with a savepoint.
   */
  private static JobState advance(long elapsedMillis, JobState job, AttemptState attempt) {
    JobGraph graph = job.spec().graph();
    JobState next = job.withAttempt(attempt);
    if (job.status() == JobStatus.DEPLOYING && attempt.running() == graph.taskCount()) {
      next =
          next.withStatus(JobStatus.RUNNING)
              .withAttempt(attempt.withStatus(AttemptStatus.RUNNING))
              .withSchedule(job.schedule().begun(elapsedMillis, job.id(), attempt.number()))
              .withSavepoints(job.savepoints().proven())
              .withScale(job.scale().proven());
    }
    boolean allAtEnd = attempt.sourcesAtEnd() == graph.countOf(OperatorNode.Kind.SOURCE);
    boolean stops = StopRules.isDue(job, elapsedMillis) || !attempt.finalCompleted().isNone();
    return next.status() == JobStatus.RUNNING && (allAtEnd || stops)
        ? next.withStatus(JobStatus.STOPPING).withScale(next.scale().withWish(null))
        : next;
  }

  /**
   * Returns whether a task has failed on what it restored: it has refused the state, has not
   * opened, or is a sink that has not delivered the restored output.
   */
  private static boolean failsOnState(
      JobState job, @Nullable AttemptTask known, JobEvent.TaskStatusUpdate event) {
    return !event.storeOutage()
        && (event.incurable()
            || known == null
            || (job.spec().graph().isSink(event.task()) && known.committed().isNone()));
  }

  /**
   * Returns whether the attempt uses an agent that is excluded for all jobs. A failure of any of
   * its tasks may then be that agent's fault.
   */
  private static boolean runsOnExcludedAgent(ClusterState state, AttemptState attempt) {
    return attempt.placement().stream()
        .map(place -> state.agent(place.agent()))
        .anyMatch(agent -> agent != null && agent.isExcluded());
  }
}
