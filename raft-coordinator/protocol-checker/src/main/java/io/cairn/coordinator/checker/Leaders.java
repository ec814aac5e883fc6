package io.cairn.coordinator.checker;

import static io.cairn.coordinator.checker.Move.Kind.COMPLETION;
import static io.cairn.coordinator.checker.Move.Kind.FAULT;
import static io.cairn.coordinator.checker.Move.Kind.PROGRESS;
import static io.cairn.coordinator.checker.Move.Kind.RETRY;
import static io.cairn.coordinator.checker.Violation.unless;

import io.cairn.coordinator.checker.Scope.Feature;
import io.cairn.coordinator.protocol.AbortCause;
import io.cairn.coordinator.protocol.AbortReason;
import io.cairn.coordinator.protocol.CheckpointKind;
import io.cairn.coordinator.protocol.CheckpointState;
import io.cairn.coordinator.protocol.CheckpointStatus;
import io.cairn.coordinator.protocol.Cleanup;
import io.cairn.coordinator.protocol.Command;
import io.cairn.coordinator.protocol.Decision;
import io.cairn.coordinator.protocol.JobCheckpoints;
import io.cairn.coordinator.protocol.Retention;
import io.cairn.coordinator.protocol.SavepointInfo;
import io.cairn.coordinator.protocol.Taking;
import io.cairn.coordinator.protocol.snapshot.MetadataStamp;
import io.cairn.coordinator.protocol.snapshot.SegmentPath;
import io.cairn.coordinator.protocol.value.Attempt;
import io.cairn.coordinator.protocol.value.CheckpointId;
import io.cairn.coordinator.protocol.value.Hash64;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What the present leader and all former ones may do. They act on {@linkplain #observe facts} that
 * the log has shown at any earlier time, and not on its present state.
 */
final class Leaders {
  /** The protocol does not read the cause of an abort, so one serves for all. */
  static final AbortCause CAUSE = AbortCause.of(AbortReason.TIMEOUT, "");

  static final MetadataStamp METADATA = new MetadataStamp(1, 0);

  /** Only spreads the states over a hash table. They are told apart by {@code equals}. */
  static final CheckpointState.Context CONTEXT =
      (checkpoint, withTexts) ->
          Hash64.of("").add(checkpoint.id().value()).add(checkpoint.status().code()).end();

  private static final Retention ONE = new Retention(1, id -> false);
  private static final Retention TWO = new Retention(2, id -> false);

  private Leaders() {}

  /** Adds what a leader may do from now on, because it has seen the present state. */
  static World observe(World world) {
    JobCheckpoints state = world.state();
    World next = world.plus(new Fact.Newest(world.attempt(), state.newestCompleted()));
    for (SegmentPath path : state.files().condemned().all()) {
      next = next.plus(new Fact.Deletable(path));
    }
    for (CheckpointState open : state.unfinished()) {
      if (open.status() == CheckpointStatus.COMMITTING) {
        next = next.plus(new Fact.Committing(open.id()));
      }
    }
    for (CheckpointState ended : state.discardable()) {
      next = next.plus(new Fact.Discardable(ended.id()));
      // The search for orphans deletes the files of an ended checkpoint that nothing holds.
      for (int task = 0; task < ended.taskCount(); task++) {
        SegmentPath own = Store.path(ended.id(), (int) ended.attempt().value(), task);
        next = state.files().isLive(own) ? next : next.plus(new Fact.Deletable(own));
      }
    }
    return next;
  }

  static void addMoves(Scope scope, World world, List<Move> moves) {
    if (mayRequest(scope, world) && world.state().unfinished().size() < scope.concurrent()) {
      for (CheckpointKind kind : kinds(scope)) {
        moves.add(
            Move.of(
                RETRY, () -> request(scope, world, kind), "a %s checkpoint is requested", kind));
      }
    }
    for (Fact.Requested requested : world.all(Fact.Requested.class)) {
      Command abort = new Decision.Abort(requested.id(), CAUSE);
      moves.add(
          Move.of(
              RETRY, () -> world.apply(abort), "a leader aborts checkpoint %s", requested.id()));
    }
    Retention retention = scope.has(Feature.GOING_BACK) ? TWO : ONE;
    for (Fact.Committing committing : world.all(Fact.Committing.class)) {
      Command complete = new Decision.Complete(committing.id(), METADATA, false, retention, "");
      moves.add(
          Move.of(
              COMPLETION,
              () -> world.apply(complete),
              "a leader has stored the metadata of checkpoint %s",
              committing.id()));
    }
    addCleanup(scope, world, moves);
  }

  /** Returns whether the job runs, and the scope allows another checkpoint. */
  static boolean mayRequest(Scope scope, World world) {
    return world.all(Fact.Requested.class).size() < scope.checkpoints() && world.isRunning();
  }

  private static List<CheckpointKind> kinds(Scope scope) {
    List<CheckpointKind> kinds = new ArrayList<>(List.of(CheckpointKind.PERIODIC));
    if (scope.has(Feature.SAVEPOINTS)) {
      kinds.add(CheckpointKind.SAVEPOINT);
    }
    if (scope.has(Feature.CUTS)) {
      kinds.addAll(List.of(CheckpointKind.RESCALE, CheckpointKind.FINAL_SAVEPOINT));
    }
    return kinds;
  }

  private static World request(Scope scope, World world, CheckpointKind kind) {
    SavepointInfo info = kind.isSavepoint() ? new SavepointInfo("s", "", "") : null;
    Attempt attempt = new Attempt(world.attempt());
    CheckpointId buildsOn = world.state().newestCompleted();
    World next =
        world.apply(new Taking.Request(kind, attempt, scope.tasks(), buildsOn, 0, info, CONTEXT));
    CheckpointId id = next.state().lastId();
    unless(
        world.all(Fact.Requested.class).stream().noneMatch(earlier -> earlier.id().equals(id)),
        "invariant 1: the id %s is used again",
        id);
    SegmentPath reusable = fileOfSource(next.state().get(next.state().existing(id).base()));
    return Store.checked(next.plus(new Fact.Requested(id, world.attempt(), kind, reusable)));
  }

  private static @Nullable SegmentPath fileOfSource(@Nullable CheckpointState base) {
    return base == null ? null : base.tasks().handles().get(0).segment().orElseThrow();
  }

  private static void addCleanup(Scope scope, World world, List<Move> moves) {
    List<CheckpointId> ids =
        world.all(Fact.Discardable.class).stream().map(Fact.Discardable::id).toList();
    List<SegmentPath> paths =
        world.all(Fact.Deletable.class).stream().map(Fact.Deletable::path).toList();
    moves.add(
        Move.of(
            PROGRESS,
            () -> world.apply(new Cleanup.FilesDeleted(paths, ids)),
            "a leader has deleted %s, and the metadata of %s",
            paths,
            ids));
    if (scope.has(Feature.GOING_BACK)) {
      moves.add(
          Move.of(
              FAULT, () -> world.apply(new Cleanup.Retain(ONE)), "fewer checkpoints are retained"));
    }
    for (CheckpointState checkpoint : world.state().values()) {
      CheckpointId id = checkpoint.id();
      if (checkpoint.kind() == CheckpointKind.SAVEPOINT
          && !id.equals(world.state().newestCompleted())) {
        moves.add(
            Move.of(
                FAULT,
                () -> world.apply(new Cleanup.Delete(id, "")),
                "a user deletes savepoint %s",
                id));
      }
      if (scope.has(Feature.FORGETTING)) {
        moves.add(
            Move.of(
                FAULT,
                () -> world.apply(new Cleanup.DropRows(id)).apply(new Cleanup.Forget(id)),
                "the history drops what it can of checkpoint %s",
                id));
      }
    }
    if (scope.has(Feature.MISSING_FILES) && !world.has(new Fact.FileLost())) {
      for (SegmentPath path : world.state().files().holders().keySet()) {
        Command missing = new Cleanup.FilesMissing(List.of(path));
        moves.add(
            Move.of(
                FAULT,
                () -> world.apply(missing).plus(new Fact.FileLost()),
                "%s is found missing",
                path));
      }
    }
  }
}
