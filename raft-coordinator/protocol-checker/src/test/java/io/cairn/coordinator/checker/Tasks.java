package io.cairn.coordinator.checker;

import static io.cairn.coordinator.checker.Move.Kind.FAULT;
import static io.cairn.coordinator.checker.Move.Kind.PROGRESS;
import static io.cairn.coordinator.invariants.Violation.unless;

import io.cairn.coordinator.checker.Fact.Requested;
import io.cairn.coordinator.checker.Fact.Snapshot;
import io.cairn.coordinator.checker.Scope.Feature;
import io.cairn.coordinator.protocol.Acknowledge;
import io.cairn.coordinator.protocol.CheckpointState;
import io.cairn.coordinator.protocol.Command;
import io.cairn.coordinator.protocol.Taking;
import io.cairn.coordinator.protocol.snapshot.Ack;
import io.cairn.coordinator.protocol.snapshot.SegmentPath;
import io.cairn.coordinator.protocol.snapshot.SnapshotHandle;
import io.cairn.coordinator.protocol.snapshot.SnapshotStats;
import io.cairn.coordinator.protocol.value.Attempt;
import io.cairn.coordinator.protocol.value.CheckpointId;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** What the tasks of the newest attempt and of all replaced ones may do. */
final class Tasks {
  private Tasks() {}

  static void addMoves(Scope scope, World world, List<Move> moves) {
    List<Snapshot> snapshots = world.all(Snapshot.class);
    for (Requested requested : world.all(Requested.class)) {
      Snapshot next = nextSnapshot(scope, world, snapshots, requested);
      if (next != null) {
        moves.add(
            Move.of(
                PROGRESS,
                () -> Agents.taken(mayStoreAck(world.plus(next), next), next),
                "task %s of attempt %s takes its snapshot for checkpoint %s",
                next.task(),
                requested.attempt(),
                requested.id()));
      }
      // A replaced task that hears of a later checkpoint may answer it too.
      for (int attempt = 1; attempt <= requested.attempt(); attempt++) {
        addDecline(world, requested, attempt, moves);
        if (attempt < requested.attempt()) {
          Requested stale = new Requested(requested.id(), attempt, requested.kind(), null);
          addAck(PROGRESS, world, new Snapshot(stale, 0, 0), null, moves);
        }
      }
      if (scope.has(Feature.REGIONS)) {
        addBystander(scope, world, requested, moves);
      }
    }
    for (Snapshot snapshot : scope.has(Feature.AGENT) ? List.<Snapshot>of() : snapshots) {
      addUpload(scope, world, snapshot, moves);
      if (scope.has(Feature.BATCHES) && snapshot.task() == scope.sink()) {
        addBatches(world, snapshot, moves);
      }
    }
    for (Fact.Newest newest : world.all(Fact.Newest.class)) {
      moves.add(
          Move.of(
              PROGRESS,
              () -> Output.commitUpTo(scope, world, newest),
              "the sink of attempt %s commits up to checkpoint %s",
              newest.attempt(),
              newest.id()));
    }
  }

  /** From now on, the store may have the snapshot's ack at any time, even after an abort. */
  private static World mayStoreAck(World world, Snapshot snapshot) {
    for (Fact.StoresAcks storing : world.all(Fact.StoresAcks.class)) {
      if (storing.id().equals(snapshot.of().id())) {
        SnapshotHandle handle =
            Store.handle(snapshot, snapshot.task() == 0 ? snapshot.of().reusable() : null, false);
        return world.plus(StoreContents.storedAck(storing, snapshot.task(), handle));
      }
    }
    return world;
  }

  /** Returns the snapshot that the barrier causes next, or null if it cannot move on now. */
  private static @Nullable Snapshot nextSnapshot(
      Scope scope, World world, List<Snapshot> snapshots, Requested barrier) {
    Snapshot last = null;
    for (Snapshot taken : snapshots) {
      if (taken.of().equals(barrier) && (last == null || taken.task() > last.task())) {
        last = taken;
      }
    }
    int task = last == null ? 0 : last.task() + 1;
    if (task == scope.tasks() || world.has(new Fact.Failed(barrier.attempt()))) {
      return null;
    }
    int position = Output.start(world, barrier.attempt());
    CheckpointId passed = CheckpointId.NONE;
    for (Snapshot taken : snapshots) {
      if (taken.task() == task
          && taken.of().attempt() == barrier.attempt()
          && taken.position() > position) {
        position = taken.position();
        passed = taken.of().id();
      }
    }
    boolean due =
        last == null ? isNextForSource(world, barrier, passed) : last.position() == position + 1;
    return due ? new Snapshot(barrier, task, position + 1) : null;
  }

  /** The source emits barriers in the order of their ids, and may skip only the decided ones. */
  private static boolean isNextForSource(World world, Requested barrier, CheckpointId passed) {
    for (CheckpointState open : world.state().unfinished()) {
      if (open.attempt().value() == barrier.attempt()
          && open.id().compareTo(passed) > 0
          && open.id().compareTo(barrier.id()) < 0) {
        return false;
      }
    }
    return barrier.id().compareTo(passed) > 0;
  }

  /** The task in a region of its own still belongs to the first attempt. */
  private static void addBystander(Scope scope, World world, Requested of, List<Move> moves) {
    Snapshot snapshot = new Snapshot(new Requested(of.id(), 1, of.kind(), null), scope.tasks(), 0);
    Ack ack = new Ack(snapshot.task(), Store.handle(snapshot, null, false), SnapshotStats.NONE);
    Command command = new Acknowledge(of.id(), new Attempt(1), List.of(ack), scope.runs());
    moves.add(
        Move.of(
            PROGRESS,
            () -> world.apply(command),
            "the task that has not restarted acknowledges checkpoint %s",
            of.id()));
  }

  /**
   * Sends the acks of the source and the sink together, with files of their own and with shared
   * ones.
   */
  private static void addBatches(World world, Snapshot ofSink, List<Move> moves) {
    Requested of = ofSink.of();
    SnapshotHandle first =
        Store.handle(new Snapshot(of, 0, ofSink.position()), of.reusable(), false);
    for (SnapshotHandle second : List.of(Store.handle(ofSink, null, false), first)) {
      List<Ack> acks =
          List.of(
              new Ack(0, first, SnapshotStats.NONE),
              new Ack(ofSink.task(), second, SnapshotStats.NONE));
      Command command =
          new Acknowledge(of.id(), new Attempt(of.attempt()), acks, world.scope().runs());
      moves.add(
          Move.of(
              PROGRESS,
              () -> send(world, of.attempt(), command),
              "both tasks of attempt %s acknowledge checkpoint %s, with %s and %s",
              of.attempt(),
              of.id(),
              first.segments(),
              second.segments()));
    }
  }

  private static void addUpload(Scope scope, World world, Snapshot snapshot, List<Move> moves) {
    Requested of = snapshot.of();
    if (scope.has(Feature.SALVAGE)) {
      Attempt sender = new Attempt(of.attempt());
      Command local =
          new Taking.Report(of.id(), sender, snapshot.task(), true, 0, world.scope().runs());
      moves.add(
          Move.of(
              PROGRESS,
              () -> send(world, of.attempt(), local),
              "task %s reports a local snapshot for checkpoint %s",
              snapshot.task(),
              of.id()));
      Fact uploaded = new Fact.Uploaded(snapshot);
      if (!world.has(uploaded)) {
        moves.add(
            Move.of(
                PROGRESS,
                () -> world.plus(uploaded),
                "task %s uploads its snapshot for checkpoint %s",
                snapshot.task(),
                of.id()));
        return;
      }
    }
    addAck(PROGRESS, world, snapshot, snapshot.task() == 0 ? of.reusable() : null, moves);
    if (scope.has(Feature.APPENDS) && snapshot.task() == 0 && of.reusable() != null) {
      addAckWith(PROGRESS, world, snapshot, Store.handle(snapshot, of.reusable(), true), moves);
    }
    if (scope.has(Feature.CARELESS_TASKS) && snapshot.task() == 0) {
      for (Snapshot earlier : world.all(Snapshot.class)) {
        if (earlier.task() == 0 && earlier.of().id().compareTo(of.id()) < 0) {
          addAck(
              FAULT,
              world,
              snapshot,
              Store.path(earlier.of().id(), earlier.of().attempt(), 0),
              moves);
        }
      }
    }
  }

  private static void addAck(
      Move.Kind kind,
      World world,
      Snapshot snapshot,
      @Nullable SegmentPath reused,
      List<Move> moves) {
    addAckWith(kind, world, snapshot, Store.handle(snapshot, reused, false), moves);
  }

  private static void addAckWith(
      Move.Kind kind, World world, Snapshot snapshot, SnapshotHandle handle, List<Move> moves) {
    Requested of = snapshot.of();
    Ack ack = new Ack(snapshot.task(), handle, SnapshotStats.NONE);
    Command command =
        new Acknowledge(of.id(), new Attempt(of.attempt()), List.of(ack), world.scope().runs());
    moves.add(
        Move.of(
            kind,
            () -> send(world, of.attempt(), command),
            "task %s of attempt %s acknowledges checkpoint %s with %s",
            snapshot.task(),
            of.attempt(),
            of.id(),
            ack.handle().segments()));
  }

  private static void addDecline(World world, Requested requested, int attempt, List<Move> moves) {
    Command decline =
        new Taking.Decline(
            requested.id(), new Attempt(attempt), 0, Leaders.CAUSE, world.scope().runs());
    moves.add(
        Move.of(
            FAULT,
            () -> send(world, attempt, decline),
            "a task of attempt %s declines checkpoint %s",
            attempt,
            requested.id()));
  }

  static World send(World world, int sender, Command message) {
    World next = world.apply(message);
    unless(
        sender == world.attempt() || next.equals(world),
        "invariant 8: a message of the replaced attempt %d has had an effect",
        sender);
    return next;
  }
}
