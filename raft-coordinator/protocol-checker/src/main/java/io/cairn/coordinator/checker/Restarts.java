package io.cairn.coordinator.checker;

import static io.cairn.coordinator.checker.Move.Kind.FAULT;
import static io.cairn.coordinator.checker.Violation.unless;

import io.cairn.coordinator.checker.Scope.Feature;
import io.cairn.coordinator.protocol.CheckpointState;
import io.cairn.coordinator.protocol.Command;
import io.cairn.coordinator.protocol.Decision;
import io.cairn.coordinator.protocol.Recovery;
import io.cairn.coordinator.protocol.Taking;
import io.cairn.coordinator.protocol.snapshot.Ack;
import io.cairn.coordinator.protocol.snapshot.SnapshotHandle;
import io.cairn.coordinator.protocol.snapshot.SnapshotStats;
import io.cairn.coordinator.protocol.value.CheckpointId;
import java.util.ArrayList;
import java.util.List;

/**
 * The ways in which an attempt ends and another begins. Each gives the protocol the same commands,
 * in the same order, as the cluster's rules do.
 */
final class Restarts {
  /** More ids than a lost log can have allocated in any scope. */
  private static final int ID_GAP = 10;

  private Restarts() {}

  static void addMoves(Scope scope, World world, List<Move> moves) {
    if (scope.has(Feature.CUTS)) {
      moves.add(
          Move.of(FAULT, () -> abortAll(world, Decision.Which.PROGRESS), "a change is taken back"));
    }
    if (world.attempt() == scope.attempts()) {
      return;
    }
    for (Fact.Newest seen : world.all(Fact.Newest.class)) {
      if (seen.attempt() == world.attempt()) {
        moves.add(
            Move.of(
                FAULT,
                () -> begin(scope, world, seen.id()),
                "a leader that has seen checkpoint %s as the newest starts an attempt",
                seen.id()));
      }
    }
    if (scope.has(Feature.SALVAGE) && world.isRunning()) {
      moves.add(Move.of(FAULT, () -> fail(world), "the attempt fails"));
    }
    for (CheckpointState newer : world.state().completed()) {
      if (newer.id().compareTo(world.state().newestCompleted()) > 0
          && newer.attempt().value() == world.attempt()) {
        moves.add(
            Move.of(
                FAULT,
                () -> goForward(scope, world, newer.id()),
                "the job restarts from savepoint %s",
                newer.id()));
      }
    }
    for (CheckpointState older : world.state().retained()) {
      if (older.id().compareTo(world.state().newestCompleted()) < 0) {
        moves.add(
            Move.of(
                FAULT,
                () -> goBack(scope, world, older.id()),
                "a user goes back to checkpoint %s",
                older.id()));
      }
    }
    if (scope.has(Feature.ADOPTION)) {
      List<Fact.Backup> backups = world.all(Fact.Backup.class);
      moves.add(
          backups.isEmpty()
              ? Move.of(FAULT, () -> world.plus(new Fact.Backup(world.log())), "the log is copied")
              : Move.of(
                  FAULT,
                  () -> restoreLog(scope, world, backups.get(0)),
                  "the copy replaces the log"));
    }
  }

  private static World abortAll(World world, Decision.Which which) {
    return world.apply(new Decision.AbortAll(which, Leaders.CAUSE));
  }

  private static World begin(Scope scope, World world, CheckpointId expected) {
    Command begin = new Decision.BeginAttempt(expected);
    if (begin.step(world.state(), 0).refusal() != null) {
      return world;
    }
    unless(
        expected.equals(world.state().newestCompleted()),
        "invariant 8: a leader has started an attempt on outdated knowledge");
    World cleared = world.apply(begin);
    Facts facts = cleared.facts();
    for (Fact.Backup backup : cleared.all(Fact.Backup.class)) {
      facts = facts.with(backup, false); // a copy serves only during its own attempt
    }
    World next = Leaders.observe(new World(cleared.log(), world.attempt() + 1, facts));
    return Store.checked(Output.restore(scope, next));
  }

  private static World fail(World world) {
    World next = world.plus(new Fact.Failed(world.attempt()));
    for (CheckpointState open : world.state().unfinished()) {
      if (open.status().wantsAcks()) {
        World salvaged = next.apply(new Taking.Salvage(open.id(), "failed"));
        next =
            salvaged.equals(next)
                ? next.apply(new Decision.Abort(open.id(), Leaders.CAUSE))
                : salvaged;
      }
    }
    return next;
  }

  private static World goBack(Scope scope, World world, CheckpointId to) {
    World agreed = world.plus(new Fact.Consent(Output.position(world.state(), 0)));
    World back = abortAll(agreed, Decision.Which.PROGRESS).apply(new Recovery.GoBack(to));
    return begin(scope, back, back.state().newestCompleted());
  }

  private static World goForward(Scope scope, World world, CheckpointId to) {
    World forward = world.apply(new Recovery.GoForward(to, ""));
    return begin(scope, forward, forward.state().newestCompleted());
  }

  /** The store is assumed to show exactly the checkpoints that the lost log had as COMPLETED. */
  private static World restoreLog(Scope scope, World world, Fact.Backup backup) {
    List<Recovery.Stored> stored = new ArrayList<>();
    for (CheckpointState each : world.state().completed()) {
      List<Ack> acks = new ArrayList<>();
      for (SnapshotHandle handle : each.tasks().handles()) {
        acks.add(new Ack(acks.size(), handle, SnapshotStats.NONE));
      }
      stored.add(
          new Recovery.Stored(
              each.id(),
              each.kind(),
              each.attempt(),
              acks,
              0,
              each.metadata(),
              each.savepoint(),
              each.context()));
    }
    // No task runs and no leader acts until the job has caught up, so only the result is observed.
    Log log =
        backup.log().after(new Decision.AbortAll(Decision.Which.AWAITING_ACKS, Leaders.CAUSE));
    Log copy = log;
    if (stored.stream().anyMatch(each -> !copy.state().isCompleted(each.id()))) {
      log = log.after(new Recovery.Adopt(stored));
    }
    log = log.after(new Decision.AbortAll(Decision.Which.ALL, Leaders.CAUSE));
    log = log.after(new Recovery.SkipIds(new CheckpointId(log.state().lastId().value() + ID_GAP)));
    for (CheckpointState known : log.state().completed()) {
      log =
          world.state().isCompleted(known.id()) ? log : log.after(new Recovery.Disown(known.id()));
    }
    return begin(
        scope, new World(log, world.attempt(), world.facts()), log.state().newestCompleted());
  }
}
