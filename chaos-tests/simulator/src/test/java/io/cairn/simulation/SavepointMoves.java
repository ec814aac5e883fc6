package io.cairn.simulation;

import io.cairn.coordinator.protocol.CheckpointKind;
import io.cairn.coordinator.protocol.CheckpointState;
import io.cairn.coordinator.protocol.CheckpointStatus;
import io.cairn.coordinator.protocol.value.CheckpointId;
import io.cairn.coordinator.state.event.CheckpointEvent;
import io.cairn.coordinator.state.event.Event;
import io.cairn.coordinator.state.event.JobEvent;
import io.cairn.coordinator.state.event.VersionEvent;
import io.cairn.coordinator.state.model.ClusterState;
import io.cairn.coordinator.state.model.CutReturn;
import io.cairn.coordinator.state.model.ForeignCheckpoint;
import io.cairn.coordinator.state.model.JobState;
import io.cairn.coordinator.state.model.RestoreOrigin;
import java.util.HashSet;
import java.util.Set;

/**
 * What docs/internals/state-machines.md says of savepoints, counted and checked, event by event.
 */
final class SavepointMoves {
  private final World world;

  /** The names of the jobs that began from a savepoint of a job that was still running. */
  private final Set<String> leaving = new HashSet<>();

  private Event event;
  private ClusterState after;

  SavepointMoves(World world) {
    this.world = world;
  }

  /** This is applied, and this came of it. */
  void next(Event applied, ClusterState state) {
    event = applied;
    after = state;
  }

  /** Ids of a job's checkpoints are above this one. */
  static CheckpointId idsBegin(JobState job) {
    RestoreOrigin origin = job.savepoints().origin();
    ForeignCheckpoint foreign = job.savepoints().foreign();
    return origin != null
        ? origin.savepoint()
        : foreign != null ? foreign.checkpoint() : CheckpointId.NONE;
  }

  void submitted(JobState job) {
    RestoreOrigin origin = job.savepoints().origin();
    if (job.savepoints().foreign() != null) {
      world.count("job begun from another cluster");
      Foreign.checkFloors(job);
    } else if (origin != null) {
      JobState source = after.job(origin.job());
      CheckpointState cut = source.checkpoint(origin.savepoint());
      Violation.unless(
          cut.status() == CheckpointStatus.COMPLETED, "%s begins from %s", job.id(), cut.status());
      boolean taken = cut.kind() == CheckpointKind.SAVEPOINT && !source.status().isEnded();
      // A job that continues its name from the same savepoint as its predecessor does as that did.
      boolean inherited =
          (event instanceof VersionEvent.ReturnToCut
                  || (event instanceof JobEvent.SubmitJob submit && submit.restore().job() == null))
              && leaving.contains(job.spec().name());
      Violation.unless(
          origin.leavesTransactions() == taken || (inherited && origin.leavesTransactions()),
          "%s leaves transactions: %s",
          job.id(),
          origin.leavesTransactions());
      if (taken) {
        leaving.add(job.spec().name());
      }
      world.count("job begun from a " + cut.kind() + (taken ? " of a live job" : ""));
    }
  }

  /** A checkpoint has gone on. */
  void moved(JobState job, CheckpointState now) {
    if (now.status() == CheckpointStatus.SUBSUMED) {
      after.jobs().values().forEach(other -> mustNotBegin(other, job, now));
    }
    if (!now.kind().isSavepoint()) {
      return;
    }
    world.count("savepoint " + now.kind() + " " + now.status());
    Violation.unless(
        now.base().isNone() && now.segments().size() == 0, "savepoint %s is not alone", now.id());
    if (now.status() == CheckpointStatus.SUBSUMED) {
      Violation.unless(
          event instanceof CheckpointEvent.SavepointDeleted,
          "savepoint %s is lost by %s",
          now.id(),
          event);
    }
  }

  /** Until a job has a checkpoint of its own, it needs the savepoint it was submitted from. */
  private static void mustNotBegin(JobState other, JobState job, CheckpointState deleted) {
    CutReturn back = other.versions().returning();
    Violation.unless(
        back == null || !back.checkpointOf(job.id()).equals(deleted.id()),
        "checkpoint %s is given up, and %s returns to it",
        deleted.id(),
        other.id());
    RestoreOrigin origin = other.savepoints().origin();
    Violation.unless(
        origin == null
            || !origin.job().equals(job.id())
            || !origin.savepoint().equals(deleted.id())
            || other.status().isEnded()
            || !other.newestCompleted().isNone(),
        "checkpoint %s is given up, and %s restores from it",
        deleted.id(),
        other.id());
  }
}
