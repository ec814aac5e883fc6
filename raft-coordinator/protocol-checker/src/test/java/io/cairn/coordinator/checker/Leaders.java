package io.cairn.coordinator.checker;

import static io.cairn.coordinator.checker.Move.Kind.COMPLETION;
import static io.cairn.coordinator.checker.Move.Kind.FAULT;
import static io.cairn.coordinator.checker.Move.Kind.PROGRESS;
import static io.cairn.coordinator.checker.Move.Kind.RETRY;
import static io.cairn.coordinator.invariants.Violation.unless;

import com.google.protobuf.ByteString;
import io.cairn.coordinator.checker.Scope.Feature;
import io.cairn.coordinator.protocol.AbortCause;
import io.cairn.coordinator.protocol.AbortReason;
import io.cairn.coordinator.protocol.CheckpointKind;
import io.cairn.coordinator.protocol.CheckpointState;
import io.cairn.coordinator.protocol.CheckpointStatus;
import io.cairn.coordinator.protocol.Cleanup;
import io.cairn.coordinator.protocol.Command;
import io.cairn.coordinator.protocol.Decision;
import io.cairn.coordinator.protocol.GivenUp;
import io.cairn.coordinator.protocol.JobCheckpoints;
import io.cairn.coordinator.protocol.Retention;
import io.cairn.coordinator.protocol.SavepointInfo;
import io.cairn.coordinator.protocol.Taking;
import io.cairn.coordinator.protocol.snapshot.MetadataStamp;
import io.cairn.coordinator.protocol.snapshot.SegmentPath;
import io.cairn.coordinator.protocol.value.Attempt;
import io.cairn.coordinator.protocol.value.CheckpointId;
import io.cairn.coordinator.protocol.value.Hash64;
import io.cairn.coordinator.store.StorePaths;
import io.cairn.storage.snapshot.AckRecord;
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

  private static final CheckpointState.Context ANNOTATED =
      (checkpoint, withTexts) -> ~CONTEXT.hash(checkpoint, withTexts);

  private static final CheckpointState.Context STORING =
      new CheckpointState.Context() {
        @Override
        public long hash(CheckpointState checkpoint, boolean withTexts) {
          return CONTEXT.hash(checkpoint, withTexts) + 1;
        }

        @Override
        public boolean storesAcks() {
          return true;
        }
      };

  private static final Retention ONE = new Retention(1, id -> false);
  private static final Retention TWO = new Retention(2, id -> false);
  private static final Retention FIRST_TOO = new Retention(1, id -> id.value() == 1);

  private Leaders() {}

  /** Adds what a leader may do from now on, because it has seen the present state. */
  static World observe(World world) {
    World next = world.plus(new Fact.Newest(world.attempt(), world.state().newestCompleted()));
    for (Fact shown : world.log().shown()) {
      next = next.plus(shown);
    }
    return next;
  }

  static List<Fact> shownBy(Scope scope, JobCheckpoints state) {
    List<Fact> shown = new ArrayList<>();
    state.files().condemned().all().forEach(path -> shown.add(new Fact.Deletable(path)));
    state.completed().forEach(completed -> shown.add(new Fact.Completed(completed.id())));
    state.completed().stream()
        .filter(CheckpointState::completedInSegments)
        .forEach(one -> shown.add(new Fact.InSegments(one.id())));
    if (!state.reserved().isNone()) {
      JobCheckpoints begun = begin(state.reserved()).step(state, 0).next();
      shown.addAll(told(begun, begun.existing(state.reserved())));
    }
    GivenUp.of(state).forEach(ids -> shown.add(new Fact.Markable(ids)));
    for (CheckpointState open : state.unfinished()) {
      if (open.status() == CheckpointStatus.COMMITTING) {
        byte[] metadata = StoreContents.metadata(open);
        String directory = StorePaths.checkpoint(StoreContents.JOB, open);
        shown.add(new Fact.Committing(open.id(), directory, ByteString.copyFrom(metadata)));
      }
    }
    for (CheckpointState ended : state.discardable()) {
      shown.add(new Fact.Discardable(ended.id()));
      // The search for orphans deletes the files of an ended checkpoint that nothing holds.
      for (int task = 0; task < ended.taskCount(); task++) {
        SegmentPath own =
            Store.path(ended.id(), (int) scope.runs().began(ended, task).value(), task);
        if (!state.files().isLive(own)) {
          shown.add(new Fact.Deletable(own));
        }
      }
    }
    return shown;
  }

  private static Command begin(CheckpointId reserved) {
    return new Taking.Begin(reserved, 0, 0, STORING);
  }

  /** Returns what the tasks may hear of a checkpoint that has just been requested or reserved. */
  private static List<Fact> told(JobCheckpoints state, CheckpointState open) {
    Fact requested =
        new Fact.Requested(
            open.id(),
            (int) open.attempt().value(),
            open.kind(),
            fileOfSource(state.get(open.base())));
    if (!open.context().storesAcks()) {
      return List.of(requested);
    }
    List<Long> retained = state.retained().stream().map(one -> one.id().value()).toList();
    return List.of(
        requested,
        new Fact.StoresAcks(open.id(), new AckRecord.Head(retained, StoreContents.template(open))));
  }

  /** Does the duty that comes before a deletion is logged. */
  private static World mark(World world) {
    World next = world;
    for (Fact.Markable due : world.all(Fact.Markable.class)) {
      next = next.plus(new Fact.Marked(due.ids()));
    }
    return next;
  }

  static void addMoves(Scope scope, World world, List<Move> moves) {
    if (mayRequest(scope, world) && world.state().unfinished().size() < scope.concurrent()) {
      for (CheckpointKind kind : kinds(scope)) {
        moves.add(
            Move.of(
                RETRY,
                () -> request(scope, world, kind, CONTEXT),
                "a %s checkpoint is requested",
                kind));
      }
    }
    if (scope.has(Feature.STORED_ACKS)) {
      addStoredAcks(scope, world, moves);
    }
    for (Fact.Requested requested : world.all(Fact.Requested.class)) {
      Command abort = new Decision.Abort(requested.id(), CAUSE);
      moves.add(
          Move.of(
              RETRY, () -> world.apply(abort), "a leader aborts checkpoint %s", requested.id()));
    }
    for (Fact.Committing committing : world.all(Fact.Committing.class)) {
      addCompletion(scope, world, committing.id(), false, moves);
      if (scope.has(Feature.KEEPING)) {
        addCompletion(scope, world, committing.id(), true, moves);
      }
    }
    addCleanup(scope, world, moves);
  }

  private static void addStoredAcks(Scope scope, World world, List<Move> moves) {
    JobCheckpoints state = world.state();
    if (mayRequest(scope, world)
        && state.reserved().isNone()
        && state.unfinished().stream().noneMatch(open -> open.kind().isProgress())) {
      moves.add(
          Move.of(
              RETRY,
              () -> request(scope, world, CheckpointKind.PERIODIC, STORING),
              "a checkpoint that stores its acks is requested"));
    }
    moves.add(
        Move.of(
            FAULT,
            () -> world.apply(new Decision.AbortAll(Decision.Which.AWAITING_ACKS, CAUSE)),
            "all checkpoints that wait for acks are aborted"));
    for (Fact.StoresAcks storing : world.all(Fact.StoresAcks.class)) {
      CheckpointId id = storing.id();
      moves.add(
          Move.of(
              PROGRESS,
              () -> world.apply(begin(id)),
              "a leader logs the beginning of checkpoint %s",
              id));
      // The completion reserves a further checkpoint, so it needs a job that runs.
      if (mayRequest(scope, world)) {
        Command complete =
            new Decision.Complete(id, MetadataStamp.IN_SEGMENTS, false, retention(scope), "");
        moves.add(
            Move.of(
                COMPLETION,
                () -> world.apply(complete),
                "checkpoint %s completes from its stored acks",
                id));
      }
    }
  }

  private static Retention retention(Scope scope) {
    return scope.has(Feature.KEEPING) ? FIRST_TOO : scope.has(Feature.GOING_BACK) ? TWO : ONE;
  }

  private static void addCompletion(
      Scope scope, World world, CheckpointId id, boolean lacksReplicas, List<Move> moves) {

    Command complete = new Decision.Complete(id, METADATA, lacksReplicas, retention(scope), "");
    moves.add(
        Move.of(
            COMPLETION,
            () -> world.apply(complete),
            "a leader has stored the metadata of checkpoint %s%s",
            id,
            lacksReplicas ? " with too few replicas" : ""));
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

  private static World request(
      Scope scope, World world, CheckpointKind kind, CheckpointState.Context context) {
    SavepointInfo info = kind.isSavepoint() ? new SavepointInfo("s", "", "") : null;
    Attempt attempt = new Attempt(world.attempt());
    CheckpointId buildsOn = world.state().newestCompleted();
    World next =
        world.apply(
            new Taking.Request(kind, attempt, scope.taskCount(), buildsOn, 0, info, context));
    CheckpointId id = next.state().lastId();
    unless(
        world.all(Fact.Requested.class).stream().noneMatch(earlier -> earlier.id().equals(id)),
        "invariant 1: the id %s is used again",
        id);
    for (Fact fact : told(next.state(), next.state().existing(id))) {
      next = next.plus(fact);
    }
    return Store.checked(next);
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
            () -> mark(world).apply(new Cleanup.FilesDeleted(paths, ids)),
            "a leader has deleted %s, and the metadata of %s",
            paths,
            ids));
    if (scope.has(Feature.GOING_BACK) || scope.has(Feature.KEEPING)) {
      moves.add(
          Move.of(
              FAULT, () -> world.apply(new Cleanup.Retain(ONE)), "fewer checkpoints are retained"));
    }
    for (CheckpointState checkpoint : world.state().values()) {
      CheckpointId id = checkpoint.id();
      if (checkpoint.kind() == CheckpointKind.SAVEPOINT
          || id.equals(world.state().newestCompleted())) {
        moves.add(
            Move.of(
                FAULT,
                () -> world.apply(new Cleanup.Delete(id, "", false)),
                "a user deletes checkpoint %s",
                id));
      }
      if (scope.has(Feature.FORGETTING)) {
        moves.add(
            Move.of(
                FAULT,
                () ->
                    annotated(world, checkpoint)
                        .apply(new Cleanup.DropRows(id))
                        .apply(new Cleanup.Forget(id, true)),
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

  /** No rule reads an annotation, so the model checks the step and then takes it back. */
  private static World annotated(World world, CheckpointState checkpoint) {
    return world
        .apply(new Cleanup.Annotate(checkpoint.id(), ANNOTATED))
        .apply(new Cleanup.Annotate(checkpoint.id(), checkpoint.context()));
  }
}
