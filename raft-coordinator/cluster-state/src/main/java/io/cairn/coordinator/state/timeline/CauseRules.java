package io.cairn.coordinator.state.timeline;

import io.cairn.api.SinceLevel;
import io.cairn.coordinator.protocol.CheckpointState;
import io.cairn.coordinator.state.event.AgentEvent;
import io.cairn.coordinator.state.event.Asked;
import io.cairn.coordinator.state.event.CheckpointEvent;
import io.cairn.coordinator.state.event.Event;
import io.cairn.coordinator.state.event.HealthEvent;
import io.cairn.coordinator.state.event.JobEvent;
import io.cairn.coordinator.state.event.OfJob;
import io.cairn.coordinator.state.event.OldLogEvent;
import io.cairn.coordinator.state.failure.JobCause;
import io.cairn.coordinator.state.failure.JobCause.Code;
import io.cairn.coordinator.state.graph.JobGraph;
import io.cairn.coordinator.state.model.AttemptState;
import io.cairn.coordinator.state.model.ClusterState;
import io.cairn.coordinator.state.model.JobCounters;
import io.cairn.coordinator.state.model.JobState;
import io.cairn.coordinator.state.model.JobStatus;
import io.cairn.coordinator.state.rules.Change;
import io.cairn.coordinator.state.value.TaskPhase;
import java.util.List;

/**
 * Gives each new reason and each failure of a job its {@link JobCause}, and notes where an attempt
 * that has ended ran. The cause follows from the event that has set the reason, so no rule has to
 * name it, and none can name a wrong one.
 */
public final class CauseRules {
  private CauseRules() {}

  /** Returns the change with the causes in its later state. */
  @SuppressWarnings(
      "ReferenceEquality") // A part of the state that has not changed is the same object.
  public static Change record(Change change) {
    ClusterState next = change.after();
    if (!next.hasLevel(SinceLevel.OUTCOMES)
        || change.before().jobs() == next.jobs()
        || change.isProgress()) {
      return change;
    }
    JobState own = change.event() instanceof OfJob event ? next.job(event.job()) : null;
    for (JobState now : own == null ? next.jobs().values() : List.of(own)) {
      JobState old = change.before().job(now.id());
      if (old != null && old != now) {
        JobCounters noted = noted(change, old, now);
        next = noted == now.counters() ? next : next.with(now.withCounters(noted));
      }
    }
    return next == change.after() ? change : change.leadingTo(next);
  }

  @SuppressWarnings("ReferenceEquality") // See above.
  private static JobCounters noted(Change change, JobState old, JobState now) {
    JobCounters counters = now.counters();
    if (hasNewReason(old, now)) {
      counters = counters.withCause(of(change.event(), old, now));
    }
    if (counters.history() != old.counters().history()) {
      counters =
          counters.withHistory(
              counters
                  .history()
                  .explained(change.after().wallMillis(), of(change.event(), old, now)));
    }
    AttemptState ended = old.attempt();
    AttemptState present = now.attempt();
    if (ended != null && (present == null || !present.number().equals(ended.number()))) {
      CheckpointState last = old.checkpoint(old.lastCheckpoint());
      if (last != null && last.attempt().equals(ended.number())) {
        counters = counters.withPlaces(counters.places().plus(ended));
      }
    }
    return counters;
  }

  /** A job that has used up its restarts ends with the reason of its last failure. */
  static boolean hasNewReason(JobState old, JobState now) {
    return now.counters().restarts() != old.counters().restarts()
        || !now.reason().equals(old.reason())
        || (now.counters().reasonWallMillis() != old.counters().reasonWallMillis()
            && !now.status().isEnded());
  }

  /** Returns the cause of what an event has done to a job. */
  static JobCause of(Event event, JobState old, JobState now) {
    if (event instanceof JobEvent.TaskStatusUpdate report
        && (report.phase() == TaskPhase.FAILED || report.phase() == TaskPhase.DECLINED)) {
      return ofTask(report, old, now);
    } else if (event instanceof AgentEvent.AgentLost lost) {
      return new JobCause(Code.AGENT_LOST, lost.agent().value(), "");
    } else if (event instanceof AgentEvent.RegisterAgent again) {
      return new JobCause(Code.AGENT_LOST, again.agent().value(), "");
    } else if (event instanceof HealthEvent.TasksEvicted evicted) {
      return new JobCause(Code.EVICTED, evicted.agent().value(), "");
    } else if (event instanceof CheckpointEvent.AbortCheckpoint abort) {
      return JobCause.of(abort.storeOutage() ? Code.STORE_OUTAGE : Code.CHECKPOINT_ABORTED);
    }
    return JobCause.of(codeOf(event, old, now));
  }

  private static JobCause ofTask(JobEvent.TaskStatusUpdate report, JobState old, JobState now) {
    Code own =
        report.phase() == TaskPhase.DECLINED
            ? Code.CHECKPOINT_ABORTED
            : now.status() == JobStatus.HELD ? Code.DAMAGED_CHECKPOINT : Code.TASK_FAILED;
    JobGraph graph = old.spec().graph();
    AttemptState attempt = old.attempt();
    int task = report.task();
    return new JobCause(
        report.storeOutage() ? Code.STORE_OUTAGE : own,
        attempt != null && task >= 0 && task < attempt.placement().size()
            ? attempt.placement().get(task).agent().value()
            : "",
        graph.hasTask(task) ? graph.taskName(task) : "");
  }

  private static Code codeOf(Event event, JobState old, JobState now) {
    if (event instanceof OldLogEvent) {
      return Code.OLD_LOG;
    } else if (event instanceof JobEvent.JobHeld) {
      return Code.KILLS_AGENTS;
    } else if (event instanceof CheckpointEvent.FilesMissing) {
      return Code.DAMAGED_CHECKPOINT;
    } else if (now.status() == JobStatus.FINISHED
        || (now.isStopping() && !old.isStopping() && !(event instanceof Asked))) {
      return Code.JOB_ENDED;
    } else if (event instanceof Asked) {
      return Code.USER;
    }
    AttemptState attempt = old.attempt();
    return attempt != null && attempt.relocating() ? Code.MOVED : Code.CHANGE;
  }
}
