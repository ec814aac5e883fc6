package io.cairn.simulation;

import io.cairn.coordinator.protocol.AbortReason;
import io.cairn.coordinator.protocol.CheckpointKind;
import io.cairn.coordinator.protocol.CheckpointState;
import io.cairn.coordinator.protocol.CheckpointStatus;
import io.cairn.coordinator.protocol.snapshot.SnapshotPhase;
import io.cairn.coordinator.protocol.snapshot.TaskProgress;
import io.cairn.coordinator.state.event.AgentEvent;
import io.cairn.coordinator.state.event.CheckpointEvent;
import io.cairn.coordinator.state.event.Event;
import io.cairn.coordinator.state.event.JobEvent;
import io.cairn.coordinator.state.event.VersionEvent;
import io.cairn.coordinator.state.model.AttemptState;
import io.cairn.coordinator.state.model.JobState;
import io.cairn.coordinator.state.model.StopMode;
import io.cairn.coordinator.state.value.TaskPhase;

/**
 * Why attempts end and checkpoints are aborted. Where only coordinators fail, people may end the
 * one and the other, and nothing else does.
 */
final class Restarts {
  private static final String FAILURE = "failure";

  private Restarts() {}

  static void observe(World world, Faults faults, Event event, JobState old, JobState job) {
    AttemptState was = old == null ? null : old.attempt();
    if (was == null || !was.status().isLive() || job.isLiveAttempt(was.number())) {
      return;
    }
    String cause = cause(event, old, job);
    world.count("attempt ends: " + cause);
    Violation.unless(
        !faults.coordinatorsOnly || !cause.equals(FAILURE),
        "attempt %s of %s ends by %s though only coordinators failed",
        was.number(),
        job.id(),
        event);
  }

  private static String cause(Event event, JobState old, JobState job) {
    if (job.status().isEnded()) {
      return "with the job";
    }
    if (event instanceof JobEvent.RestartJob) {
      return "restarted by a person";
    }
    if (event instanceof JobEvent.StopJob) {
      return "its stop is taken back";
    }
    if (job.versions().of(old.attemptNumber()) != null) {
      return "with its version";
    }
    if (job.versions().rolledBack() > old.versions().rolledBack()) {
      return "with a rollback";
    }
    for (CheckpointState open : old.unfinished()) {
      CheckpointState now = job.checkpoint(open.id());
      if (isCut(now) && !now.status().isUnfinished()) {
        return now.kind() + " " + now.status();
      }
    }
    CheckpointState cut = old.completedCut();
    boolean committed =
        event instanceof CheckpointEvent.SinkCommitted
            || event instanceof VersionEvent.ChangeOverdue;
    return cut != null && committed ? cut.kind() + " " + cut.status() : FAILURE;
  }

  /** Whether an attempt ends with it. */
  private static boolean isCut(CheckpointState checkpoint) {
    return checkpoint.kind() == CheckpointKind.RESCALE
        || (checkpoint.kind() == CheckpointKind.RELOCATION
            && checkpoint.status() == CheckpointStatus.COMPLETED);
  }

  /**
   * What ends an attempt takes no checkpoint with it whose snapshots are all on disks, unless the
   * job has standby copies, or restarts from a newer savepoint.
   */
  static void givenUp(Event event, JobState job, CheckpointState was, CheckpointState now) {
    boolean ends =
        event instanceof AgentEvent.AgentLost
            || event instanceof AgentEvent.RegisterAgent
            || (event instanceof JobEvent.TaskStatusUpdate said
                && said.phase() == TaskPhase.FAILED);
    if (!ends
        || now.abort() == AbortReason.NEWER_COMPLETION
        || job.policy().hasStandbys()
        || job.versions().of(was.attempt()) != null
        || !was.status().wantsAcks()
        || !was.kind().isProgress()) {
      return;
    }
    for (int task = 0; task < was.taskCount(); task++) {
      TaskProgress row = was.tasks().get(task);
      if (row == null || row.phase() == SnapshotPhase.STARTED) {
        return;
      }
    }
    throw new Violation(
        "checkpoint %s is given up (%s) with every snapshot on a disk, by %s"
            .formatted(now.id(), now.detail(), event));
  }

  static void aborted(
      World world, Faults faults, Event event, JobState job, CheckpointState aborted) {
    CheckpointState newest = job.checkpoint(job.newestCompleted());
    boolean newestIsRequested = newest != null && newest.kind() != CheckpointKind.PERIODIC;
    // A completed cut ends the attempt that has taken it, and so all its other checkpoints.
    boolean followsCut =
        newest != null && newest.kind().isCut() && newest.attempt().equals(aborted.attempt());
    boolean isReplaced = job.versions().of(aborted.attempt()) != null;
    boolean takesStopBack =
        event instanceof JobEvent.StopJob stop && stop.mode() == StopMode.CONTINUE;
    // The sources have stopped for that cut, so the job restarts, which aborts older checkpoints
    // too.
    boolean cutIsWithdrawn =
        event instanceof VersionEvent.UpgradeWithdrawn
            && !Rollbacks.hasSkippedIds(job)
            && job.existing(job.lastCheckpoint()).kind() == CheckpointKind.UPGRADE;
    boolean byPeople =
        switch (aborted.abort()) {
          case JOB_ENDED -> true;
          case PERSON -> event instanceof JobEvent.RestartJob || takesStopBack;
          case NEWER_COMPLETION -> newestIsRequested;
          // Withdrawing a stop restarts a job whose sources have stopped already.
          case NEWER_ATTEMPT -> followsCut || isReplaced || takesStopBack || cutIsWithdrawn;
          default -> false;
        };
    AbortReason reason = aborted.abort();
    Violation.unless(
        !faults.coordinatorsOnly
            || byPeople
            || world.exempt(
                Exemption.ABORT_BY_FAULTY_VERSION,
                isReplaced && Version.of(job, job.specOf(aborted)) != Version.GOOD),
        "checkpoint %s is aborted (%s) though only coordinators failed",
        aborted.id(),
        reason);
  }
}
