package io.cairn.coordinator.checker;

import static io.cairn.coordinator.invariants.Violation.unless;

import io.cairn.coordinator.protocol.CheckpointState;
import io.cairn.coordinator.protocol.JobCheckpoints;
import io.cairn.coordinator.protocol.snapshot.SnapshotHandle;
import java.util.List;

/**
 * The two-phase sink of the model, and the invariants about its output. The source emits the
 * records 1, 2, 3 and so on, one before each barrier. At each barrier, the sink prepares a
 * transaction with that record. The store of the sink does not fence replaced attempts.
 */
final class Output {
  private Output() {}

  /** Returns after how many records an attempt has begun. */
  static int start(World world, int attempt) {
    for (Fact.Started started : world.all(Fact.Started.class)) {
      if (started.attempt() == attempt) {
        return started.position();
      }
    }
    throw new IllegalArgumentException("attempt " + attempt + " has not started");
  }

  /** Returns the position in a task's snapshot at the restore point, or 0 without one. */
  static int position(JobCheckpoints state, int task) {
    CheckpointState point = state.get(state.newestCompleted());
    return point == null ? 0 : Store.positionIn(point.tasks().handles().get(task));
  }

  /** The sink learns of a completed checkpoint, and commits what it has prepared up to there. */
  static World commitUpTo(Scope scope, World world, Fact.Newest newest) {
    int position = 0;
    for (Fact.Snapshot prepared : world.all(Fact.Snapshot.class)) {
      if (prepared.task() == scope.sink()
          && prepared.of().attempt() == newest.attempt()
          && prepared.of().id().compareTo(newest.id()) <= 0) {
        position = Math.max(position, prepared.position());
      }
    }
    return commit(world, newest.attempt(), position);
  }

  /** Starts the newest attempt from the restore point. The sink commits what its snapshot names. */
  static World restore(Scope scope, World world) {
    CheckpointState point = world.state().get(world.state().newestCompleted());
    List<SnapshotHandle> handles = point == null ? List.of() : point.tasks().handles();
    return restore(scope, world, handles)
        .plus(new Fact.Started(world.attempt(), position(world.state(), 0)));
  }

  /** Restores these snapshots, or starts anew if there are none. */
  static World restore(Scope scope, World world, List<SnapshotHandle> handles) {
    World next = world;
    int position = 0;
    if (!handles.isEmpty()) {
      SnapshotHandle ofSink = handles.get(scope.sink());
      checkStillPrepared(world, Store.attemptIn(ofSink), Store.positionIn(ofSink));
      next = commit(world, Store.attemptIn(ofSink), Store.positionIn(ofSink));
      position = Store.positionIn(handles.get(0));
    }
    int end = end(next);
    unless(position <= end, "output: the records after %d and up to %d are lost", end, position);
    unless(
        position == end || isExcused(next, end),
        "output: the source goes back to %d, and the records up to %d are committed",
        position,
        end);
    return next;
  }

  /** Each later attempt rolls back the transactions that its own restore point does not name. */
  private static void checkStillPrepared(World world, int attempt, int position) {
    for (Fact.Started later : world.all(Fact.Started.class)) {
      unless(
          later.attempt() <= attempt
              || later.position() >= position
              || world.has(new Fact.Committed(attempt, position)),
          "output: record %d is lost, because attempt %d has rolled it back",
          position,
          later.attempt());
    }
  }

  /** Commits the transactions of an attempt in order. One that is already committed is skipped. */
  private static World commit(World world, int attempt, int upTo) {
    World next = world;
    for (int position = start(world, attempt) + 1; position <= upTo; position++) {
      Fact committed = new Fact.Committed(attempt, position);
      if (!next.has(committed)) {
        int end = end(next);
        unless(position <= end + 1, "output: record %d follows record %d", position, end);
        unless(
            position > end || isExcused(next, position),
            "output: record %d is committed again",
            position);
        next = next.plus(committed);
      }
    }
    return next;
  }

  private static int end(World world) {
    return world.all(Fact.Committed.class).stream()
        .mapToInt(Fact.Committed::position)
        .max()
        .orElse(0);
  }

  /** Consent excuses the repetition of the records that it names, and never a gap. */
  private static boolean isExcused(World world, int position) {
    return world.all(Fact.Consent.class).stream()
        .anyMatch(consent -> position <= consent.position());
  }
}
