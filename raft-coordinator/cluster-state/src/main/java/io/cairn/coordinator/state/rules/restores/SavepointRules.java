package io.cairn.coordinator.state.rules.restores;

import io.cairn.coordinator.protocol.CheckpointKind;
import io.cairn.coordinator.protocol.CheckpointState;
import io.cairn.coordinator.protocol.CheckpointStatus;
import io.cairn.coordinator.protocol.Cleanup;
import io.cairn.coordinator.protocol.Command;
import io.cairn.coordinator.protocol.SavepointInfo;
import io.cairn.coordinator.protocol.value.CheckpointId;
import io.cairn.coordinator.state.event.CheckpointEvent;
import io.cairn.coordinator.state.model.ClusterState;
import io.cairn.coordinator.state.model.JobSavepoints;
import io.cairn.coordinator.state.model.JobState;
import io.cairn.coordinator.state.model.Outcome;
import io.cairn.coordinator.state.model.SavepointName;
import io.cairn.coordinator.state.rules.ProtocolSteps;
import io.cairn.coordinator.state.rules.Verdict;
import org.jspecify.annotations.Nullable;

/**
 * The rules for savepoints. They limit the number of savepoints and check their names. They also
 * cover the deletion of one.
 */
public final class SavepointRules {

  /**
   * The maximum total number of task snapshots in all savepoints that still have files. The
   * replicated state holds a row of 300 bytes for each task snapshot, so the limit amounts to 150
   * MB. A savepoint's rows are never dropped, because a restore needs them to find the snapshots.
   */
  static final int MAX_ROWS = 500_000;

  private SavepointRules() {}

  /** Returns the unfinished or completed savepoint with this name, or null if there is none. */
  static @Nullable CheckpointState named(JobState job, String name) {
    for (CheckpointState checkpoint : job.checkpoints().live().values()) {
      SavepointInfo info = checkpoint.savepoint();
      if (info != null && info.name().equals(name) && isKept(checkpoint)) {
        return checkpoint;
      }
    }
    return null;
  }

  private static boolean isKept(CheckpointState checkpoint) {
    return checkpoint.status().isUnfinished() || checkpoint.status() == CheckpointStatus.COMPLETED;
  }

  /** Returns a refusal if a new savepoint with this name is not allowed, or else null. */
  public static @Nullable Verdict refuse(ClusterState state, JobState job, String name) {
    if (SavepointName.isReserved(name)) {
      return Verdict.invalid(
          state, "names like " + name + " are given to savepoints without one; choose another");
    }
    JobSavepoints.Stop stop = job.savepoints().stop();
    if (!name.isEmpty()
        && (named(job, name) != null || (stop != null && stop.name().equals(name)))) {
      return Verdict.conflict(
          state, job.id() + " has a savepoint " + name + "; delete it or choose another name");
    }
    int ofJob = stop == null ? 0 : 1;
    for (CheckpointState checkpoint : job.checkpoints().live().values()) {
      ofJob += checkpoint.hasOwnDirectory() ? 1 : 0;
    }
    if (ofJob >= state.limits().savepoints()) {
      return Verdict.rejected(
          state,
          Outcome.Code.LIMIT,
          job.id() + " has " + ofJob + " savepoints, the most there can be; delete one first");
    }
    long rows = rows(state) + job.spec().graph().taskCount();
    return rows <= MAX_ROWS
        ? null
        : Verdict.rejected(
            state,
            Outcome.Code.LIMIT,
            "the cluster's savepoints would have "
                + rows
                + " tasks, at most "
                + MAX_ROWS
                + " are kept; delete one first");
  }

  private static long rows(ClusterState state) {
    long rows = 0;
    for (JobState job : state.jobs().values()) {
      for (CheckpointState checkpoint : job.checkpoints().live().values()) {
        rows += checkpoint.hasOwnDirectory() ? checkpoint.taskCount() : 0;
      }
    }
    return rows;
  }

  /**
   * Returns the savepoint's name and the requesting user for a new checkpoint, or null if the
   * checkpoint is not a savepoint.
   */
  public static @Nullable SavepointInfo info(
      JobState job, CheckpointEvent.CheckpointRequest event, CheckpointId id) {
    if (event.kind() == CheckpointKind.SAVEPOINT) {
      return info(event.name(), event.who(), id);
    }
    JobSavepoints.Stop stop = job.savepoints().stop();
    return event.kind() == CheckpointKind.FINAL_SAVEPOINT && stop != null
        ? info(stop.name(), stop.who(), id)
        : null;
  }

  private static SavepointInfo info(String name, String who, CheckpointId id) {
    return new SavepointInfo(name.isEmpty() ? SavepointName.of(id) : name, who, "");
  }

  /**
   * Deletes a savepoint at a user's request. It becomes SUBSUMED, and the leader then deletes its
   * files, starting with the metadata.
   */
  public static Verdict delete(ClusterState state, CheckpointEvent.SavepointDeleted event) {
    JobState job = state.existing(event.job());
    CheckpointState savepoint = named(job, event.name());
    if (savepoint == null) {
      return Verdict.notFound(state, job.id() + " has no savepoint " + event.name());
    }
    String use = inUse(state, job, savepoint);
    if (use != null) {
      return Verdict.conflict(state, "savepoint " + event.name() + " " + use);
    }
    Command delete = new Cleanup.Delete(savepoint.id(), event.who(), job.status().isEnded());
    return Verdict.accepted(ProtocolSteps.apply(state, job.id(), delete), savepoint.id().value());
  }

  private static @Nullable String inUse(
      ClusterState state, JobState job, CheckpointState savepoint) {
    if (savepoint.status().isUnfinished()) {
      return "is in progress; abort checkpoint " + savepoint.id() + " instead";
    }
    if (!job.status().isEnded() && savepoint.id().equals(job.newestCompleted())) {
      return savepoint.kind() == CheckpointKind.SAVEPOINT
          ? "is what " + job.id() + " restarts from until it has completed a newer checkpoint"
          : "is what " + job.id() + " ends with, and " + job.id() + " has not ended";
    }
    JobState user = RestoreRules.user(state, job.id(), savepoint.id()::equals);
    return user == null
        ? null
        : "is what " + user.id() + " restores from until it has a completed checkpoint of its own";
  }
}
