package io.cairn.coordinator.checker;

import static io.cairn.coordinator.checker.Move.Kind.FAULT;
import static io.cairn.coordinator.invariants.Violation.unless;

import io.cairn.coordinator.checker.Scope.Feature;
import io.cairn.coordinator.protocol.CheckpointKind;
import io.cairn.coordinator.protocol.CheckpointState;
import io.cairn.coordinator.protocol.Command;
import io.cairn.coordinator.protocol.Decision;
import io.cairn.coordinator.protocol.GivenUp;
import io.cairn.coordinator.protocol.Recovery;
import io.cairn.coordinator.protocol.Taking;
import io.cairn.coordinator.protocol.value.CheckpointId;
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
      moves.add(
          Move.of(
              FAULT,
              () -> abortAll(world, Decision.Which.FINAL_SAVEPOINTS),
              "a stop is taken back"));
    }
    if (world.attempt() == scope.attempts()) {
      return;
    }
    for (Fact.Newest seen : world.all(Fact.Newest.class)) {
      if (seen.attempt() == world.attempt() && !hasSavepointAhead(world)) {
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
      addBackupMoves(scope, world, moves);
    }
  }

  private static void addBackupMoves(Scope scope, World world, List<Move> moves) {
    List<Fact.Backup> backups = world.all(Fact.Backup.class);
    if (backups.isEmpty()) {
      moves.add(
          Move.of(FAULT, () -> world.plus(new Fact.Backup(world.log())), "the log is copied"));
    }
    for (Fact.Backup backup : backups) {
      for (boolean written : List.of(false, true)) {
        moves.add(
            Move.of(
                FAULT,
                () -> restoreLog(scope, world, backup, written),
                "the copy replaces the log, and pending metadata is %s",
                written ? "written" : "not written"));
      }
    }
  }

  /** Such a savepoint must first become the restore point, or be aborted. */
  private static boolean hasSavepointAhead(World world) {
    return world.state().live().values().stream()
        .anyMatch(
            one ->
                one.kind() == CheckpointKind.SAVEPOINT
                    && one.id().compareTo(world.state().newestCompleted()) > 0
                    && !one.status().hasEnded()
                    && !one.status().wantsAcks());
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
    for (GivenUp ids : GivenUp.byNextAttempt(world.state()).stream().toList()) {
      cleared = cleared.plus(new Fact.Markable(ids)).plus(new Fact.Marked(ids));
    }
    for (Fact.Backup backup : cleared.all(Fact.Backup.class)) {
      cleared = cleared.minus(backup); // a copy serves only during its own attempt
    }
    World next =
        Leaders.observe(
            new World(cleared.log(), world.attempt() + 1, cleared.agent(), cleared.facts()));
    return Store.checked(Agents.restored(Output.restore(scope, next)));
  }

  static World fail(World world) {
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
    // The end of the attempt has aborted a COMMITTING savepoint too, which is the caller's duty.
    World back = abortAll(agreed, Decision.Which.ALL).apply(new Recovery.GoBack(to));
    return begin(scope, back, back.state().newestCompleted());
  }

  private static World goForward(Scope scope, World world, CheckpointId to) {
    World forward = world.apply(new Recovery.GoForward(to, ""));
    return hasSavepointAhead(forward) ? world : begin(scope, forward, to);
  }

  /**
   * The job adopts what the shipped reader finds. All that was allowed to be deleted is gone.
   *
   * @param written whether the metadata of the COMMITTING checkpoints has reached the store
   */
  private static World restoreLog(Scope scope, World lost, Fact.Backup backup, boolean written) {
    World world = lost;
    for (Fact.Committing file : lost.all(Fact.Committing.class)) {
      if (lost.has(new Fact.Discardable(file.id()))
          || !(written || lost.state().isCompleted(file.id()))) {
        world = world.minus(file);
      }
    }
    List<Recovery.Stored> stored = StoreContents.adoptable(world);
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
      if (stored.stream().noneMatch(each -> each.id().equals(known.id()))) {
        log = log.after(new Recovery.Disown(known.id()));
      }
    }
    for (CheckpointState known : log.state().completed()) {
      log = log.after(new Recovery.GoForward(known.id(), ""));
    }
    World restored = new World(log, world.attempt(), world.agent(), world.facts());
    return begin(scope, restored, log.state().newestCompleted());
  }
}
