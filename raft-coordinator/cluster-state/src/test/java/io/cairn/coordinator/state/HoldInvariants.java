package io.cairn.coordinator.state;

import io.cairn.coordinator.protocol.CheckpointState;
import io.cairn.coordinator.protocol.CheckpointStatus;
import io.cairn.coordinator.state.model.JobState;
import io.cairn.coordinator.state.model.JobStatus;

/** When a job may restore something older than what it has completed. */
final class HoldInvariants {
  private HoldInvariants() {}

  /** Nothing may be committed twice unless a person wants it, and something must be left. */
  static boolean mayGoBack(JobState old, JobState job) {
    boolean byPerson = old.status() == JobStatus.HELD;
    boolean byItself =
        old.status() == JobStatus.DEPLOYING && old.spec().graph().sinks().length == 0;
    CheckpointState restored = job.checkpoint(job.newestCompleted());
    return (byPerson || byItself)
        && !job.status().hasLiveAttempt()
        && restored != null
        && restored.status() == CheckpointStatus.COMPLETED;
  }
}
