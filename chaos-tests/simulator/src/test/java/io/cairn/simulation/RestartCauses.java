package io.cairn.simulation;

import io.cairn.api.SinceLevel;
import io.cairn.coordinator.state.event.AgentEvent;
import io.cairn.coordinator.state.event.Asked;
import io.cairn.coordinator.state.event.CheckpointEvent;
import io.cairn.coordinator.state.event.Event;
import io.cairn.coordinator.state.event.HealthEvent;
import io.cairn.coordinator.state.event.JobEvent;
import io.cairn.coordinator.state.failure.JobCause;
import io.cairn.coordinator.state.model.ClusterState;
import io.cairn.coordinator.state.model.JobState;
import io.cairn.coordinator.state.model.TimelineEntry;
import io.cairn.coordinator.state.value.JobId;
import io.cairn.coordinator.state.value.TaskPhase;
import java.util.HashSet;
import java.util.Set;

/** Compares what the state and the timeline say about each restart with what has happened. */
final class RestartCauses {
  private final World world;

  /** The tasks that have really failed, as {@code JOB/TASK/AGENT}. */
  private final Set<String> failed = new HashSet<>();

  RestartCauses(World world) {
    this.world = world;
  }

  /** A task fails on an agent. */
  void fails(long job, int task, String agent) {
    failed.add(job + "/" + task + "/" + agent);
  }

  void observe(Event event, ClusterState before, ClusterState after) {
    if (!before.hasLevel(SinceLevel.OUTCOMES)
        || before.timeline().sequence() == after.timeline().sequence()) {
      return;
    }
    for (TimelineEntry entry :
        after.timeline().entries().tailMap(before.timeline().sequence(), false).values()) {
      if (entry.kind() == TimelineEntry.Kind.RESTART) {
        JobId id = new JobId(entry.jobId());
        JobCause cause = after.existing(id).counters().cause();
        Violation.unless(
            cause != null && isTrue(cause, event, before.existing(id)),
            "%s restarts by %s, but the timeline says '%s', with the cause %s",
            id,
            event,
            entry.text(),
            cause);
        world.count("restart with the cause " + cause.code());
      }
    }
  }

  /** {@link LossCheck} has judged whether a lost agent is really gone. */
  private boolean isTrue(JobCause cause, Event event, JobState job) {
    return switch (cause.code()) {
      case TASK_FAILED, DAMAGED_CHECKPOINT, STORE_OUTAGE, CHECKPOINT_ABORTED ->
          event instanceof JobEvent.TaskStatusUpdate report
              ? isTrue(cause, report, job)
              : event instanceof CheckpointEvent && cause.code() != JobCause.Code.TASK_FAILED;
      case AGENT_LOST, EVICTED ->
          cause.agent().equals(agentOf(event))
              && (cause.code() == JobCause.Code.EVICTED) == event instanceof HealthEvent
              && job.attempt().placement().stream()
                  .anyMatch(place -> place.agent().value().equals(cause.agent()));
      case USER -> event instanceof Asked;
      case MOVED -> job.attempt().relocating();
      case CHANGE ->
          job.versions().upgrade() != null || job.scale().wish() != null || job.scale().unproven();
      case KILLS_AGENTS, OLD_LOG, JOB_ENDED -> false;
    };
  }

  private boolean isTrue(JobCause cause, JobEvent.TaskStatusUpdate report, JobState job) {
    return cause.task().equals(job.spec().graph().taskName(report.task()))
        && (report.phase() == TaskPhase.DECLINED
            ? cause.code() != JobCause.Code.TASK_FAILED
            : failed.contains(job.id().value() + "/" + report.task() + "/" + cause.agent()));
  }

  private static String agentOf(Event event) {
    if (event instanceof AgentEvent.AgentLost lost) {
      return lost.agent().value();
    } else if (event instanceof AgentEvent.RegisterAgent again) {
      return again.agent().value();
    }
    return event instanceof HealthEvent.TasksEvicted evicted ? evicted.agent().value() : "";
  }
}
