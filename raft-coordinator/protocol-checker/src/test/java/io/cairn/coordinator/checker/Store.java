package io.cairn.coordinator.checker;

import static io.cairn.coordinator.invariants.Violation.unless;

import io.cairn.coordinator.invariants.ProtocolInvariants;
import io.cairn.coordinator.protocol.CheckpointState;
import io.cairn.coordinator.protocol.JobCheckpoints;
import io.cairn.coordinator.protocol.snapshot.SegmentPath;
import io.cairn.coordinator.protocol.snapshot.SnapshotHandle;
import io.cairn.coordinator.protocol.value.Attempt;
import io.cairn.coordinator.protocol.value.CheckpointId;
import io.cairn.coordinator.protocol.value.InlineBytes;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The blob store of the model, and the invariants about it. Each snapshot writes to one file. A
 * file counts as deleted from the moment at which any leader may delete it, which is the worst
 * case.
 */
final class Store {
  private record Name(CheckpointId id, int attempt, int task) {}

  /** Creating a path checks its syntax, which would take most of the checker's time. */
  private static final ThreadLocal<Map<Name, SegmentPath>> PATHS =
      ThreadLocal.withInitial(HashMap::new);

  private Store() {}

  static SegmentPath path(CheckpointId id, int attempt, int task) {
    return PATHS
        .get()
        .computeIfAbsent(
            new Name(id, attempt, task),
            name -> new SegmentPath(SegmentPath.prefix(id, new Attempt(attempt)) + "task" + task));
  }

  /** Returns a snapshot's handle. It also carries the content: the position and the attempt. */
  static SnapshotHandle handle(
      Fact.Snapshot snapshot, @Nullable SegmentPath reused, boolean appends) {
    int attempt = snapshot.of().attempt();
    SegmentPath own =
        appends && reused != null ? reused : path(snapshot.of().id(), attempt, snapshot.task());
    List<SegmentPath> files = reused == null || appends ? List.of(own) : List.of(own, reused);
    return new SnapshotHandle(
        Optional.of(own), snapshot.position(), attempt, 0, files, 0, InlineBytes.EMPTY);
  }

  static int positionIn(SnapshotHandle handle) {
    return (int) handle.indexOffset();
  }

  static int attemptIn(SnapshotHandle handle) {
    return handle.indexLength();
  }

  /** Returns the world, after checking that the store has all that its checkpoints need. */
  static World checked(World world) {
    JobCheckpoints state = world.state();
    ProtocolInvariants.checkAttempt(state, new Attempt(world.attempt()));
    CheckpointId point = state.newestCompleted();
    unless(
        point.isNone() || state.isCompleted(point),
        "invariant 4: the restore point %s has been given up",
        point);
    for (CheckpointState checkpoint : state.completed()) {
      unless(
          !world.has(new Fact.Discardable(checkpoint.id())),
          "invariant 4: the metadata of checkpoint %s may be deleted",
          checkpoint.id());
      checkFiles(world, checkpoint, 4);
    }
    for (CheckpointState open : state.unfinished()) {
      checkFiles(world, open, 7);
    }
    for (Fact.Requested requested : world.all(Fact.Requested.class)) {
      CheckpointState open = state.get(requested.id());
      SegmentPath reusable = requested.reusable();
      if (open != null && open.status().wantsAcks() && reusable != null) {
        unless(
            !world.has(new Fact.Deletable(reusable)),
            "invariant 7: %s may be deleted while checkpoint %s builds on it",
            reusable,
            open.id());
      }
    }
    return world;
  }

  private static void checkFiles(World world, CheckpointState checkpoint, int invariant) {
    for (SnapshotHandle handle : checkpoint.tasks().handles()) {
      for (SegmentPath path : handle.segments()) {
        unless(
            !world.has(new Fact.Deletable(path)),
            "invariant %d: %s may be deleted, and checkpoint %s needs it",
            invariant,
            path,
            checkpoint.id());
      }
    }
  }
}
