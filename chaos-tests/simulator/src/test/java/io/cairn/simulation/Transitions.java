package io.cairn.simulation;

import io.cairn.coordinator.invariants.ProtocolInvariants;
import io.cairn.coordinator.protocol.CheckpointKind;
import io.cairn.coordinator.protocol.CheckpointState;
import io.cairn.coordinator.protocol.CheckpointStatus;
import io.cairn.coordinator.protocol.snapshot.SnapshotPhase;
import io.cairn.coordinator.protocol.snapshot.TaskProgress;
import io.cairn.coordinator.protocol.value.CheckpointId;
import io.cairn.coordinator.state.event.Event;
import io.cairn.coordinator.state.event.JobEvent;
import io.cairn.coordinator.state.event.MemberEvent;
import io.cairn.coordinator.state.event.VersionEvent;
import io.cairn.coordinator.state.model.AgentState;
import io.cairn.coordinator.state.model.ClusterState;
import io.cairn.coordinator.state.model.JobState;
import io.cairn.coordinator.state.model.JobStatus;
import io.cairn.coordinator.state.model.PreviousVersion;
import io.cairn.coordinator.state.model.RequestContext;
import io.cairn.coordinator.state.model.Upgrade;
import io.cairn.coordinator.state.value.JobId;
import java.util.HashMap;
import java.util.Map;
import java.util.function.BiConsumer;

/** Every transition in the log: counted, and checked against docs/internals/state-machines.md. */
@SuppressWarnings("ReferenceEquality") // values never change: the same one is an equal one
final class Transitions {

  private final World world;
  private final Faults faults;
  private final StoredFiles stored;
  private final Map<JobId, CheckpointId> newestId = new HashMap<>();
  private final Map<Long, Long> newestCompleted = new HashMap<>();
  private final Map<Long, Long> highestCompleted = new HashMap<>();
  private final SavepointMoves moves;
  private final ScaleMoves scales;
  private final Goals goals;
  private final SlotCheck slots = new SlotCheck();
  private BiConsumer<JobState, CheckpointState> watcher = (job, checkpoint) -> {};

  Transitions(World world, Faults faults, StoredFiles stored) {
    this.world = world;
    this.faults = faults;
    this.stored = stored;
    this.moves = new SavepointMoves(world);
    this.scales = new ScaleMoves(world);
    this.goals = new Goals(world, faults);
  }

  /** Told of each checkpoint that goes on, after the checks. */
  void watch(BiConsumer<JobState, CheckpointState> then) {
    watcher = then;
  }

  /** Returns the highest checkpoint that a job has completed, even if it has gone back since. */
  long highestCompleted(long job) {
    return highestCompleted.getOrDefault(job, 0L);
  }

  /** A job continues after its log was restored. Its newest checkpoint may have been pending. */
  void adopted(JobState job) {
    newestCompleted.put(job.id().value(), job.newestCompleted().value());
    highestCompleted.merge(job.id().value(), job.newestCompleted().value(), Math::max);
    stored.condemned(job);
  }

  long newestCompleted(long job) {
    return newestCompleted.getOrDefault(job, 0L);
  }

  void observe(Event event, ClusterState before, ClusterState after) {
    Violation.unless(after.oldLog() == null, "a log that was not restored is taken for an old one");
    moves.next(event, after);
    Violation.unless(after.elapsedMillis() >= before.elapsedMillis(), "time ran backwards");
    if (before.agents() != after.agents()) {
      after.agents().values().forEach(agent -> observe(before.agent(agent.id()), agent));
    }
    if (before.jobs() != after.jobs()) {
      for (JobState job : after.jobs().values()) {
        JobState old = before.job(job.id());
        if (old != job) {
          observe(event, old, job);
          scales.observe(event, before, after, old, job);
        }
      }
    }
    if (event instanceof JobEvent.StartAttempt start && before.jobs() != after.jobs()) {
      stored.attemptStarts(after.existing(start.job()));
    }
    if (event instanceof MemberEvent.FormatRaised) {
      // The leader may have placed a job under the old level, and that entry may still follow.
      slots.observe(world, before);
    }
    if (event instanceof JobEvent.StartAttempt || event instanceof MemberEvent.FormatRaised) {
      slots.observe(world, after);
    }
  }

  private void observe(AgentState old, AgentState agent) {
    if (old != agent) {
      boolean fresh = old != null && !old.incarnation().equals(agent.incarnation());
      String from = old == null ? "-" : old.status().toString();
      boolean drains = agent.drain() != null;
      if (drains != (old != null && old.drain() != null)) {
        world.count("agent " + agent.status() + (drains ? " drains" : " drains no more"));
      }
      world.count("agent " + from + "->" + agent.status() + (fresh ? "+" : ""));
      world.trace("log", "agent %s %s %s", agent.id(), agent.status(), agent.incarnation());
    }
  }

  /** Checks the invariants that the exhaustive checker and the random walk check too. */
  private static void checkProtocol(JobState old, JobState job) {
    try {
      if (old != null && old.checkpoints() != job.checkpoints()) {
        ProtocolInvariants.check(old.checkpoints(), job.checkpoints());
      }
      ProtocolInvariants.checkAttempt(job.checkpoints(), job.attemptNumber());
    } catch (io.cairn.coordinator.invariants.Violation broken) {
      throw new Violation(job.id() + ": " + broken.getMessage());
    }
  }

  private void observe(Event event, JobState old, JobState job) {
    checkProtocol(old, job);
    if (old == null || old.status() != job.status()) {
      String from = old == null ? "-" : old.status().toString();
      world.count("job " + from + "->" + job.status());
      world.trace(
          "log",
          "job %s is %s, attempt %s %s",
          job.id(),
          job.status(),
          job.attemptNumber(),
          job.reason());
    }
    Violation.unless(
        job.status() != JobStatus.SALVAGING || !job.attempt().status().isLive(),
        "job %s is SALVAGING beside a live attempt",
        job.id());
    if (old == null) {
      moves.submitted(job);
    }
    for (CheckpointState checkpoint : job.checkpoints().values()) {
      CheckpointState was = old == null ? null : old.checkpoint(checkpoint.id());
      if (was != null && was.salvage().isEmpty() && !checkpoint.salvage().isEmpty()) {
        world.count("salvage begins: " + event.getClass().getSimpleName());
        Violation.unless(!job.policy().hasStandbys(), "%s salvages despite standbys", job.id());
        salvaged(checkpoint);
      }
      if (was != checkpoint && (was == null || was.status() != checkpoint.status())) {
        observe(event, job, was, checkpoint);
        watcher.accept(job, checkpoint);
      }
    }
    if (old != null && old.status().hasLiveAttempt() && hasFailedOrRestarts(job)) {
      goForward(old);
    }
    if (event instanceof VersionEvent.ReturnToCut back && Rollbacks.isWithoutProbation(old, job)) {
      newestCompleted.put(
          job.id().value(), old.versions().history().version(back.version()).cut().value());
    }
    Restarts.observe(world, faults, event, old, job);
    CheckpointId from = new CheckpointId(newestCompleted(job.id().value()));
    Upgrade upgrade = job.versions().starting();
    if (upgrade != null && upgrade.toCut() != null) {
      PreviousVersion target =
          job.versions().history().version(upgrade.request().step().returnsTo());
      from = target.job().equals(job.id()) ? target.cut() : CheckpointId.NONE;
    }
    PolicyMoves.observe(world, old, job, from);
    stored.condemned(job);
  }

  private static boolean hasFailedOrRestarts(JobState job) {
    return !job.status().hasLiveAttempt()
        && job.status() != JobStatus.CANCELLED
        && job.status() != JobStatus.FINISHED;
  }

  /** The next attempt must restore a savepoint that is newer than the job's checkpoints. */
  private void goForward(JobState job) {
    long id = job.id().value();
    for (CheckpointState savepoint : job.completed()) {
      if (RequestContext.of(savepoint).servesRestarts()
          && savepoint.attempt().equals(job.attemptNumber())
          && savepoint.id().value() > newestCompleted(id)) {
        world.count("job restarts from a savepoint");
        newestCompleted.put(id, savepoint.id().value());
        highestCompleted.put(id, savepoint.id().value());
      }
    }
  }

  /** A cut with a hole could only keep the job waiting. */
  private static void salvaged(CheckpointState checkpoint) {
    for (int task = 0; task < checkpoint.taskCount(); task++) {
      TaskProgress row = checkpoint.tasks().get(task);
      Violation.unless(
          row != null && row.phase() != SnapshotPhase.STARTED,
          "checkpoint %s is to be salvaged, and task %d has no snapshot",
          checkpoint.id(),
          task);
    }
  }

  private void observe(Event event, JobState job, CheckpointState was, CheckpointState now) {
    CheckpointStatus to = now.status();
    world.trace("log", "checkpoint %s is %s %s", now.id(), to, now.abort());
    String reason = to == CheckpointStatus.ABORTED ? " " + now.abort() : "";
    world.count("checkpoint " + (was == null ? "-" : was.status()) + "->" + to + reason);
    if (was == null) {
      CheckpointId newest = newestId.getOrDefault(job.id(), SavepointMoves.idsBegin(job));
      Violation.unless(now.id().compareTo(newest) > 0, "checkpoint %s after %s", now.id(), newest);
      newestId.put(job.id(), now.id());
      return;
    }

    moves.moved(job, now);
    if (to == CheckpointStatus.COMPLETED) {
      if (now.kind() != CheckpointKind.SAVEPOINT) {
        newestCompleted.put(job.id().value(), now.id().value());
        highestCompleted.put(job.id().value(), now.id().value());
        goals.completed(job, now);
      }
      stored.completed(job, now);
      if (!now.salvage().isEmpty()) {
        world.count("checkpoint salvaged");
      }
    } else if (to == CheckpointStatus.ABORTED) {
      Restarts.aborted(world, faults, event, job, now);
      Restarts.givenUp(event, job, was, now);
    }
  }
}
