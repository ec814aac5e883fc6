package io.cairn.coordinator.invariants;

import static io.cairn.coordinator.invariants.Violation.unless;
import static io.cairn.coordinator.protocol.CheckpointStatus.ABORTED;
import static io.cairn.coordinator.protocol.CheckpointStatus.COMMITTING;
import static io.cairn.coordinator.protocol.CheckpointStatus.COMPLETED;
import static io.cairn.coordinator.protocol.CheckpointStatus.DISCARDED;
import static io.cairn.coordinator.protocol.CheckpointStatus.EXECUTING;
import static io.cairn.coordinator.protocol.CheckpointStatus.REQUESTING;
import static io.cairn.coordinator.protocol.CheckpointStatus.SUBSUMED;

import io.cairn.coordinator.protocol.CheckpointKind;
import io.cairn.coordinator.protocol.CheckpointState;
import io.cairn.coordinator.protocol.CheckpointStatus;
import io.cairn.coordinator.protocol.JobCheckpoints;
import io.cairn.coordinator.protocol.snapshot.SegmentPath;
import io.cairn.coordinator.protocol.snapshot.TaskProgress;
import io.cairn.coordinator.protocol.value.Attempt;
import io.cairn.coordinator.protocol.value.CheckpointId;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/**
 * The invariants of the checkpoint protocol, with the numbers of {@code docs/architecture.md}. They
 * look only at states, and use none of the rules. Each method throws a {@link Violation}.
 */
public final class ProtocolInvariants {
  /** The statuses that may follow each status. */
  public static final Map<CheckpointStatus, Set<CheckpointStatus>> TRANSITIONS =
      Map.of(
          REQUESTING, Set.of(EXECUTING, COMMITTING, ABORTED),
          EXECUTING, Set.of(COMMITTING, ABORTED),
          COMMITTING, Set.of(COMPLETED, ABORTED),
          COMPLETED, Set.of(SUBSUMED),
          SUBSUMED, Set.of(DISCARDED),
          ABORTED, Set.of(DISCARDED),
          DISCARDED, Set.of());

  private ProtocolInvariants() {}

  /** Checks any step, except one that replaces checkpoints after a log has been restored. */
  public static void check(JobCheckpoints before, JobCheckpoints after) {
    eachIdGetsOneDecision(before, after);
    acksStay(before, after);
    check(after);
    theNewestCompletedIsTheRestorePoint(before, after);
    filesAreNeitherRevivedNorLeaked(before, after);
  }

  /** Checks what holds in every state. */
  public static void check(JobCheckpoints state) {
    for (CheckpointState checkpoint : state.live().values()) {
      unless(
          checkpoint.id().compareTo(state.lastId()) <= 0,
          "invariant 1: the id %s can be allocated again",
          checkpoint.id());
      onlyTheLastAckCommits(checkpoint);
    }
    neededFilesAreHeld(state);
  }

  /** Checks that nothing which an earlier attempt has begun can still become the restore point. */
  public static void checkAttempt(JobCheckpoints state, Attempt newest) {
    unless(
        state.reserved().isNone() || state.existing(state.lastId()).attempt().equals(newest),
        "invariant 8: checkpoint %s is still reserved in attempt %s",
        state.reserved(),
        newest);
    for (CheckpointState open : state.unfinished()) {
      boolean harmless = open.kind() == CheckpointKind.SAVEPOINT && open.status() == COMMITTING;
      unless(
          open.attempt().equals(newest) || harmless,
          "invariant 8: checkpoint %s of attempt %s is undecided in attempt %s",
          open.id(),
          open.attempt(),
          newest);
    }
  }

  private static void eachIdGetsOneDecision(JobCheckpoints before, JobCheckpoints after) {
    unless(after.lastId().compareTo(before.lastId()) >= 0, "invariant 1: the ids ran backwards");
    for (CheckpointState now : after.live().values()) {
      CheckpointState was = before.get(now.id());
      if (was == null) {
        unless(
            now.id().compareTo(before.lastId()) > 0,
            "invariant 1: the id %s is used again",
            now.id());
        unless(
            now.status() == REQUESTING
                || (now.status() == ABORTED && now.id().equals(before.reserved())),
            "invariant 1: checkpoint %s begins as %s",
            now.id(),
            now.status());
      } else {
        checkTransition(was, now);
      }
    }
    for (CheckpointState was : before.live().values()) {
      CheckpointState now = after.get(was.id());
      if (now == null) {
        unless(
            was.status().hasEnded(),
            "invariant 1: checkpoint %s vanished while it was %s",
            was.id(),
            was.status());
      } else {
        checkTransition(was, now);
      }
    }
  }

  private static void checkTransition(CheckpointState was, CheckpointState now) {
    unless(
        was.status() == now.status()
            || TRANSITIONS.getOrDefault(was.status(), Set.of()).contains(now.status()),
        "invariant 1: checkpoint %s went from %s to %s",
        now.id(),
        was.status(),
        now.status());
  }

  @SuppressWarnings("ReferenceEquality") // the same rows need no comparison
  private static void acksStay(JobCheckpoints before, JobCheckpoints after) {
    for (CheckpointState was : before.live().values()) {
      CheckpointState now = after.get(was.id());
      if (now == null
          || now.tasks() == was.tasks()
          || (now.status().hasEnded() && now.tasks().size() == 0)) {
        continue;
      }
      unless(
          was.status().wantsAcks(),
          "invariant 2: the acks of checkpoint %s changed while it was %s",
          was.id(),
          was.status());
      for (TaskProgress row : was.tasks().values()) {
        TaskProgress kept = now.tasks().get(row.task());
        unless(
            kept != null && (!row.isAcked() || kept.equals(row)),
            "invariant 2: checkpoint %s has lost or changed what task %d had reported",
            was.id(),
            row.task());
      }
    }
  }

  private static void onlyTheLastAckCommits(CheckpointState checkpoint) {
    if (checkpoint.status().hasEnded()) {
      return;
    }
    int acks = checkpoint.tasks().handles().size();
    unless(
        checkpoint.status().wantsAcks() == (acks < checkpoint.taskCount()),
        "invariant 2: checkpoint %s is %s with the acks of %d of %d tasks",
        checkpoint.id(),
        checkpoint.status(),
        acks,
        checkpoint.taskCount());
    unless(
        acks == checkpoint.acks(),
        "invariant 2: the acks of checkpoint %s are miscounted",
        checkpoint.id());
  }

  private static void theNewestCompletedIsTheRestorePoint(
      JobCheckpoints before, JobCheckpoints after) {
    CheckpointId point = after.newestCompleted();
    for (CheckpointState now : after.completed()) {
      if (!before.isCompleted(now.id())) {
        unless(
            !before.files().lacks(now.segments()),
            "invariant 4: checkpoint %s has completed on missing files",
            now.id());
        unless(
            now.id().equals(point) == (now.kind() != CheckpointKind.SAVEPOINT),
            "invariant 4: the restore point is %s after the %s checkpoint %s has completed",
            point,
            now.kind(),
            now.id());
      }
    }
    unless(
        point.equals(before.newestCompleted()) || after.isCompleted(point),
        "invariant 4: the restore point %s is not COMPLETED",
        point);
    for (CheckpointState open : after.unfinished()) {
      unless(
          open.kind() == CheckpointKind.SAVEPOINT || open.id().compareTo(point) > 0,
          "invariant 4: checkpoint %s can still complete, and would replace a newer restore point",
          open.id());
    }
    for (CheckpointState retained : after.retained()) {
      unless(
          retained.id().compareTo(point) <= 0,
          "invariant 4: checkpoint %s is retained, and newer than the restore point",
          retained.id());
    }
  }

  private static void neededFilesAreHeld(JobCheckpoints state) {
    Set<SegmentPath> needed = needed(state);
    for (SegmentPath path : needed) {
      unless(
          !state.files().condemned().contains(path),
          "invariant 7: %s is condemned and needed",
          path);
    }
    Set<SegmentPath> held = state.files().holders().keySet();
    unless(needed.equals(held), "invariant 7: %s are needed, and %s are held", needed, held);
    unless(
        needed.containsAll(state.files().missing().all()),
        "invariant 7: a file is missed that nothing needs");
  }

  /** Returns the needed segments by the acks themselves, and not by the protocol's own counts. */
  private static Set<SegmentPath> needed(JobCheckpoints state) {
    Set<CheckpointId> bases = new TreeSet<>();
    state.unfinished().forEach(open -> bases.add(open.base()));
    Set<SegmentPath> needed = new TreeSet<>();
    for (CheckpointState checkpoint : state.live().values()) {
      boolean matters = !checkpoint.status().hasEnded() || bases.contains(checkpoint.id());
      if (matters && !checkpoint.kind().isSavepoint()) {
        checkpoint.tasks().handles().forEach(handle -> needed.addAll(handle.segments()));
        if (checkpoint.tasks().size() == 0) {
          needed.addAll(checkpoint.segments().all()); // a SUBSUMED base may have lost its rows
        }
      }
    }
    return needed;
  }

  private static void filesAreNeitherRevivedNorLeaked(JobCheckpoints before, JobCheckpoints after) {
    for (CheckpointState open : after.unfinished()) {
      for (SegmentPath path : open.segments().all()) {
        unless(
            before.files().isLive(path) || path.value().startsWith("segments/" + open.id() + "-"),
            "invariant 7: checkpoint %s needs %s, which nothing has protected",
            open.id(),
            path);
      }
    }
    for (SegmentPath path : before.files().holders().keySet()) {
      unless(
          after.files().isLive(path) || after.files().condemned().contains(path),
          "invariant 7: %s is neither held nor condemned",
          path);
    }
  }
}
