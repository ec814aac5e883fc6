package io.cairn.coordinator.state.model;

import io.cairn.coordinator.protocol.CheckpointKind;
import io.cairn.coordinator.protocol.CheckpointState;
import io.cairn.coordinator.state.graph.JobGraph;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A pending change of a job: an upgrade, a stop with a savepoint, a rescale, or the move off a
 * draining agent. Each of them stops the job's sources at a checkpoint, which is called its
 * <em>cut</em>, and acts when that checkpoint has completed (see {@code ChangeRules}). The rules,
 * the leader and the views ask this type what a job is about to do, and which changes exclude each
 * other.
 *
 * <p>A change is not stored. {@link #pending} derives it from one version of the replicated state,
 * and it describes only that version. See docs/internals/state-machines.md.
 */
public sealed interface JobChange
    permits PendingUpgrade, PendingStop, PendingRescale, PendingDrain {
  /** How far a change has come. */
  enum Phase {
    /** The job runs as before, or waits to run. The leader may be copying its state. */
    REQUESTED,
    /** The sources have been told to stop for the cut, which the sinks then commit. */
    CUTTING,
    /** The job has its new graph or version, but goes back if that does not run. */
    SWITCHED
  }

  /** Returns the pending changes of a job, in the order in which they get their cuts. */
  static List<JobChange> pending(ClusterState state, JobState job) {
    List<JobChange> changes = requested(state, job);
    if (PendingDrain.isDue(state, job)) {
      changes.add(new PendingDrain(job));
    }
    return changes;
  }

  /**
   * Returns the pending changes that were requested for the job itself, which are all but a drain.
   * Unlike {@link #pending}, this method does not look at every agent.
   */
  static List<JobChange> requested(ClusterState state, JobState job) {
    List<JobChange> changes = new ArrayList<>();
    Upgrade upgrade = job.versions().inProgress();
    if (upgrade != null) {
      changes.add(new PendingUpgrade(job, upgrade));
    }
    JobSavepoints.Stop stop = job.savepoints().stop();
    if (stop != null) {
      changes.add(new PendingStop(job, stop));
    }
    if (job.scale().wish() != null || job.scale().unproven()) {
      changes.add(new PendingRescale(job, state.members().format()));
    }
    return changes;
  }

  /** Returns the change for which the job's tasks will be placed anew next, or null. */
  static @Nullable JobChange nextMove(ClusterState state, JobState job) {
    for (JobChange change : pending(state, job)) {
      if (!(change instanceof PendingStop)) {
        return change.phase() == Phase.SWITCHED ? null : change;
      }
    }
    return null;
  }

  /** Returns the pending change whose cut is a checkpoint of this kind, or null. */
  static @Nullable JobChange cutBy(ClusterState state, JobState job, CheckpointKind kind) {
    for (JobChange change : kind.isCut() ? pending(state, job) : List.<JobChange>of()) {
      if (change.checkpointKind() == kind) {
        return change;
      }
    }
    return null;
  }

  /**
   * Returns the change whose cut the running attempt has completed, or null. The attempt then only
   * lives on so that its sinks can commit that cut.
   */
  static @Nullable JobChange committing(ClusterState state, JobState job) {
    CheckpointState cut = job.completedCut();
    return cut == null ? null : cutBy(state, job, cut.kind());
  }

  /**
   * Returns why the job cannot accept a further change now, or null if it can.
   *
   * @param wanted the kind of the further change's cut
   */
  static @Nullable String conflict(ClusterState state, JobState job, CheckpointKind wanted) {
    for (JobChange change : requested(state, job)) {
      String conflict = change.excludes(wanted);
      if (conflict != null) {
        return job.id() + " " + conflict;
      }
    }
    return null;
  }

  /** Returns the job as it was when this change was derived. */
  JobState job();

  /** Returns the kind of the change's cut, which also identifies the kind of change. */
  CheckpointKind checkpointKind();

  Phase phase();

  /** Returns the graph that the job has when the change is done. */
  default JobGraph targetGraph() {
    return job().spec().graph();
  }

  /** Returns the graph that the job has if the change is given up. */
  default JobGraph fallbackGraph() {
    return job().spec().graph();
  }

  /**
   * Returns why this change excludes a further one, as a sentence without its subject, or null if
   * it does not.
   *
   * @param wanted the kind of the further change's cut
   */
  @Nullable String excludes(CheckpointKind wanted);

  /** Returns why this change forbids a checkpoint of this kind now, or null if it admits it. */
  @Nullable String forbids(CheckpointKind kind);
}
