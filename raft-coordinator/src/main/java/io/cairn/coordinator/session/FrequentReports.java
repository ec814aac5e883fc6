package io.cairn.coordinator.session;

import io.cairn.coordinator.leader.agents.AgentTroubles;
import io.cairn.coordinator.protocol.CheckpointState;
import io.cairn.coordinator.protocol.snapshot.Ack;
import io.cairn.coordinator.protocol.value.CheckpointId;
import io.cairn.coordinator.state.event.CheckpointEvent;
import io.cairn.coordinator.state.event.Event;
import io.cairn.coordinator.state.event.JobEvent;
import io.cairn.coordinator.state.model.ClusterState;
import io.cairn.coordinator.state.model.JobState;
import io.cairn.coordinator.state.rules.checkpoints.IdleJobs;
import io.cairn.coordinator.state.setting.Setting;
import io.cairn.coordinator.state.value.JobId;
import io.cairn.coordinator.state.value.TaskPhase;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Puts all that the log needs of a frequent checkpoint into one entry: its beginning, the reports
 * of all agents, and its completion. This class has no side effects.
 */
final class FrequentReports {
  private FrequentReports() {}

  /**
   * Returns whether these events can wait for further ones. They can if they only tell of frequent
   * checkpoints, each of which still lacks acks.
   */
  static boolean canWait(ClusterState state, List<Event> events) {
    return events.stream().allMatch(event -> isRoutine(state, event))
        && acknowledged(state, events).isEmpty();
  }

  private static boolean isRoutine(ClusterState state, Event event) {
    if (event instanceof CheckpointEvent.SinkCommitted commit) {
      JobState job = state.job(commit.job());
      CheckpointState committed = job == null ? null : job.checkpoint(commit.checkpoint());
      return committed != null && committed.completedInSegments();
    }
    if (event instanceof CheckpointEvent.TaskActive active) {
      JobState job = state.job(active.job());
      CheckpointState last = job == null ? null : job.checkpoint(job.lastCheckpoint());
      return job != null && last != null && last.context().storesAcks() && !IdleJobs.isIdle(job);
    }
    Subject subject = Subject.of(event);
    boolean declines =
        event instanceof JobEvent.TaskStatusUpdate status && status.phase() == TaskPhase.DECLINED;
    return subject != null && !declines && subject.missingAcks(state) != null;
  }

  /** Returns the events that must precede these, because they tell of reserved checkpoints. */
  static List<Event> beginnings(ClusterState state, List<Event> events, AgentTroubles measured) {
    List<Event> begun = new ArrayList<>();
    for (Subject subject :
        events.stream().map(Subject::of).filter(Objects::nonNull).distinct().toList()) {
      JobState job = state.job(subject.job());
      if (job != null && subject.isReservedIn(job)) {
        long goal = job.policy().get(Setting.COMMIT_GOAL_MILLIS);
        begun.add(
            new CheckpointEvent.CheckpointBegun(
                job.id(),
                subject.id(),
                goal == 0 ? 0 : measured.commitIntervalMillis(job.id(), goal)));
      }
    }
    return begun;
  }

  /** Returns the events that may follow these. Without them, the leader needs another entry. */
  static List<Event> completions(ClusterState state, List<Event> events) {
    return acknowledged(state, events).stream()
        .<Event>map(one -> CheckpointEvent.MetadataDurable.inSegments(one.job(), one.id()))
        .toList();
  }

  /** Returns the frequent checkpoints that have all their acks after these events. */
  private static List<Subject> acknowledged(ClusterState state, List<Event> events) {
    Map<Subject, BitSet> missing = new LinkedHashMap<>();
    for (Event event : events) {
      if (event instanceof CheckpointEvent.Acked acked) {
        BitSet tasks =
            missing.computeIfAbsent(
                new Subject(acked.job(), acked.checkpoint()),
                subject -> subject.missingAcks(state));
        for (Ack ack : tasks == null ? List.<Ack>of() : acked.acks()) {
          tasks.clear(Math.max(0, ack.task()));
        }
      }
    }
    return missing.entrySet().stream()
        .filter(one -> one.getValue().isEmpty())
        .map(Map.Entry::getKey)
        .toList();
  }

  /** The checkpoint of which an event tells. */
  private record Subject(JobId job, CheckpointId id) {
    static @Nullable Subject of(Event event) {
      if (event instanceof CheckpointEvent.Acked acked) {
        return new Subject(acked.job(), acked.checkpoint());
      }
      if (event instanceof CheckpointEvent.TaskActive active) {
        return new Subject(active.job(), active.checkpoint());
      }
      return event instanceof JobEvent.TaskStatusUpdate status && status.phase().isOfCheckpoint()
          ? new Subject(status.job(), status.checkpoint())
          : null;
    }

    boolean isReservedIn(JobState of) {
      return !id.isNone() && id.equals(of.checkpoints().reserved());
    }

    /** Returns null unless the checkpoint stores its acks, and waits for some. */
    @Nullable BitSet missingAcks(ClusterState state) {
      JobState of = state.job(job);
      if (of == null) {
        return null;
      }
      BitSet tasks = new BitSet();
      if (isReservedIn(of)) {
        tasks.set(0, of.existing(of.lastCheckpoint()).taskCount());
        return tasks;
      }
      CheckpointState open = of.checkpoint(id);
      if (open == null || !open.context().storesAcks() || !open.status().wantsAcks()) {
        return null;
      }
      IntStream.range(0, open.taskCount()).filter(task -> !open.isAcked(task)).forEach(tasks::set);
      return tasks;
    }
  }
}
