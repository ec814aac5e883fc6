package io.cairn.coordinator.state;

import static io.cairn.coordinator.state.Invariants.require;

import io.cairn.coordinator.protocol.CheckpointState;
import io.cairn.coordinator.protocol.CheckpointStatus;
import io.cairn.coordinator.state.event.Event;
import io.cairn.coordinator.state.event.OldLogEvent;
import io.cairn.coordinator.state.model.ClusterState;
import io.cairn.coordinator.state.model.JobState;
import io.cairn.coordinator.state.model.JobStatus;
import io.cairn.coordinator.state.model.OldLog;

/**
 * What must hold while a cluster recovers from an old log. The recovery replaces what the log knew
 * of a job, so the invariants of that job begin anew afterwards.
 */
final class OldLogInvariants {
  private OldLogInvariants() {}

  /** Returns whether the event may change jobs in ways that no other event may. */
  static boolean rewritesJobs(Event event) {
    return event instanceof OldLogEvent && !(event instanceof OldLogEvent.JobsContinued);
  }

  /** Returns whether the log is still catching up, so that COMMITTING checkpoints are in doubt. */
  static boolean isAdopting(ClusterState state) {
    return state.oldLog() != null && !state.oldLog().caughtUp();
  }

  static void check(ClusterState before, Event event, ClusterState after) {
    OldLog old = after.oldLog();
    if (old == null) {
      require(
          before.oldLog() == null
              || (before.oldLog().caughtUp() && event instanceof OldLogEvent.JobsContinued),
          "jobs continue before the adoption has ended, or without a user");
      return;
    }
    for (JobState job : after.jobs().values()) {
      require(job.status() == JobStatus.HELD || job.status().isEnded(), "a job runs on an old log");
      for (CheckpointState open : job.unfinished()) {
        require(
            !old.caughtUp() && open.status() == CheckpointStatus.COMMITTING,
            "a checkpoint of an old log stays undecided");
      }
      JobState was = before.job(job.id());
      if (was != null) {
        require(
            job.lastCheckpoint().compareTo(was.lastCheckpoint()) >= 0
                && job.attemptNumber().compareTo(was.attemptNumber()) >= 0
                && job.newestCompleted().compareTo(was.newestCompleted()) >= 0,
            "an old log made ids run backwards");
      }
    }
    if (event instanceof OldLogEvent.CheckpointsAdopted adopted && !old.caughtUp()) {
      checkAdopted(adopted, after.existing(adopted.job()));
    }
  }

  private static void checkAdopted(OldLogEvent.CheckpointsAdopted event, JobState job) {
    require(job.completed().size() == event.checkpoints().size(), "other checkpoints are kept");
    for (OldLogEvent.AdoptedCheckpoint stored : event.checkpoints()) {
      CheckpointState now = job.checkpoint(stored.acks().checkpoint());
      require(now != null && now.status() == CheckpointStatus.COMPLETED, "it was not adopted");
      require(
          job.lastCheckpoint().compareTo(now.id()) >= 0
              && job.attemptNumber().compareTo(now.attempt()) > 0,
          "an id of an adopted checkpoint will be used again");
    }
  }
}
