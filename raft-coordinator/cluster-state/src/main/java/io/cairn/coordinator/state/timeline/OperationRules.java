package io.cairn.coordinator.state.timeline;

import io.cairn.api.SinceLevel;
import io.cairn.coordinator.state.event.AgentEvent;
import io.cairn.coordinator.state.event.CheckpointEvent;
import io.cairn.coordinator.state.event.Event;
import io.cairn.coordinator.state.event.JobEvent;
import io.cairn.coordinator.state.event.OfJob;
import io.cairn.coordinator.state.event.VersionEvent;
import io.cairn.coordinator.state.model.ClusterState;
import io.cairn.coordinator.state.model.JobScale;
import io.cairn.coordinator.state.model.JobState;
import io.cairn.coordinator.state.model.Operation;
import io.cairn.coordinator.state.model.Operation.Kind;
import io.cairn.coordinator.state.model.Operations;
import io.cairn.coordinator.state.model.Outcome;
import io.cairn.coordinator.state.model.StopMode;
import io.cairn.coordinator.state.model.Upgrade;
import io.cairn.coordinator.state.rules.Change;
import io.cairn.coordinator.state.value.JobId;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Begins an {@link Operation} for each command that takes time, and ends it at the event that
 * decides it. The operations only watch the state, so they cannot change what a command does.
 */
public final class OperationRules {
  private OperationRules() {}

  /**
   * Returns the change with the operations in its later state.
   *
   * @param requester the user behind the event, if the event itself names none
   */
  @SuppressWarnings(
      "ReferenceEquality") // A part of the state that has not changed is the same object.
  public static Change record(Change change, String requester) {
    ClusterState state = change.after();
    if (!state.hasLevel(SinceLevel.OUTCOMES) || !change.outcome().isAccepted()) {
      return change;
    }
    Operations operations = state.operations();
    for (long id : change.isProgress() ? Set.<Long>of() : operations.pending()) {
      Operation old = Objects.requireNonNull(operations.all().get(id));
      Operation now = Outcomes.mayDecide(change, old) ? Outcomes.judge(change, old) : old;
      operations = now.equals(old) ? operations : operations.plus(dated(state, now));
    }
    Operation begun =
        state.requests().next() > change.before().requests().next()
            ? begun(change, requester)
            : null;
    if (begun != null) {
      Operation judged = Outcomes.judge(change, begun);
      // What the command itself does to the job is no setback.
      operations = operations.plus(judged.isPending() ? begun : dated(state, judged));
    }
    return operations == state.operations()
        ? change
        : change.leadingTo(state.withOperations(operations));
  }

  private static Operation dated(ClusterState state, Operation one) {
    return one.isPending() ? one : one.withEndedWallMillis(state.wallMillis());
  }

  /** What a command asks for, as far as its event says. */
  private record Request(Kind kind, String id, String who) {}

  private static @Nullable Request requestOf(Event event) {
    if (event instanceof CheckpointEvent.CheckpointRequest asked) {
      Kind kind = asked.kind().isSavepoint() ? Kind.SAVEPOINT : Kind.CHECKPOINT;
      return new Request(kind, asked.requestId(), asked.who());
    } else if (event instanceof JobEvent.StopJob stop && stop.mode() != StopMode.CONTINUE) {
      Kind kind = stop.mode() == StopMode.CANCEL ? Kind.CANCEL : Kind.STOP;
      return new Request(kind, stop.requestId(), stop.who());
    } else if (event instanceof JobEvent.SubmitJob submit) {
      return new Request(Kind.START, submit.requestId(), "");
    } else if (event instanceof JobEvent.RestoreJob restore) {
      return new Request(Kind.START, restore.requestId(), "");
    } else if (event instanceof JobEvent.RestartJob restart) {
      return new Request(Kind.RESTART, restart.requestId(), restart.who());
    } else if (event instanceof JobEvent.RescaleJob rescale) {
      return new Request(Kind.RESCALE, rescale.requestId(), rescale.who());
    } else if (event instanceof JobEvent.MoveJob move) {
      return new Request(Kind.MOVE, move.requestId(), move.who());
    } else if (event instanceof VersionEvent.UpgradeJob upgrade) {
      Kind kind = upgrade.to().step().returnsTo() > 0 ? Kind.ROLLBACK : Kind.UPGRADE;
      return new Request(kind, upgrade.requestId(), upgrade.to().who());
    } else if (event instanceof VersionEvent.ReturnToCut back) {
      return new Request(Kind.ROLLBACK, back.requestId(), back.who());
    }
    return event instanceof AgentEvent.AgentDraining drain && drain.draining()
        ? new Request(Kind.DRAIN, drain.requestId(), drain.who())
        : null;
  }

  private static @Nullable Operation begun(Change change, String requester) {
    Request request = requestOf(change.event());
    if (request == null) {
      return null;
    }
    ClusterState state = change.after();
    Operation blank =
        Operation.begun(
            change.before().requests().next(),
            request.id(),
            request.kind(),
            request.who().isEmpty() ? requester : request.who(),
            state.wallMillis());
    if (change.event() instanceof AgentEvent.AgentDraining drain) {
      return blank.withAgent(drain.agent().value());
    }
    boolean created = state.lastJob() > change.before().lastJob();
    JobState job =
        state.existing(
            change.event() instanceof OfJob of && !created ? of.job() : new JobId(state.lastJob()));
    Operation ofJob = blank.withJob(job.id().value()).withAttempt(job.attemptNumber().value());
    Upgrade upgrade = job.versions().upgrade();
    JobScale.Wish wish = job.scale().wish();
    return switch (request.kind()) {
      case CHECKPOINT, SAVEPOINT ->
          ofJob.withCheckpoint(((Outcome.Accepted) change.outcome()).id());
      case RESCALE ->
          ofJob.withParallelism(
              wish == null ? job.spec().graph().parallelism() : wish.parallelism());
      case START, UPGRADE, ROLLBACK -> ofJob.withUpgrade(upgrade == null ? 0 : upgrade.id());
      default -> ofJob;
    };
  }
}
