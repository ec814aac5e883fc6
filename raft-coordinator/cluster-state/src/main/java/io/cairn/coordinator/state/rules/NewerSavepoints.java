package io.cairn.coordinator.state.rules;

import io.cairn.coordinator.protocol.AbortCause;
import io.cairn.coordinator.protocol.CheckpointState;
import io.cairn.coordinator.protocol.CheckpointStatus;
import io.cairn.coordinator.protocol.Decision;
import io.cairn.coordinator.protocol.Recovery;
import io.cairn.coordinator.state.graph.JobGraph;
import io.cairn.coordinator.state.model.ClusterState;
import io.cairn.coordinator.state.model.JobState;
import io.cairn.coordinator.state.model.RequestContext;
import io.cairn.coordinator.state.value.JobId;
import io.cairn.coordinator.state.value.RuleLevel;

/**
 * Keeps a savepoint restorable when its job restarts. A savepoint holds output that the sinks have
 * prepared, and that only the next checkpoint commits. A restart from an older checkpoint would
 * roll that output back. So the job restarts from the savepoint instead, and commits its output.
 */
public final class NewerSavepoints {

  private NewerSavepoints() {}

  /** Returns whether the job is to restart from the savepoints that it takes from now on. */
  public static boolean serveRestarts(ClusterState state, JobState job) {
    JobGraph graph = job.spec().graph();
    return state.hasLevel(RuleLevel.NEWER_SAVEPOINTS)
        && graph.sinks().length > 0
        && !graph.beginsAgain();
  }

  /**
   * Returns whether this savepoint holds output that no checkpoint of its attempt has committed.
   */
  public static boolean isAhead(JobState job, CheckpointState savepoint) {
    return RequestContext.of(savepoint).servesRestarts()
        && savepoint.attempt().equals(job.attemptNumber())
        && savepoint.id().compareTo(job.newestCompleted()) > 0;
  }

  /**
   * Prepares the end of the job's attempt, or of some of its regions. The newest savepoint that is
   * ahead becomes the restore point. One that has not completed yet never will.
   */
  public static ClusterState beforeRestart(ClusterState state, JobId id, AbortCause cause) {
    JobState job = state.existing(id);
    if (!job.status().hasLiveAttempt()) {
      return state;
    }
    ClusterState next = state;
    for (CheckpointState savepoint : job.checkpoints().live().values()) {
      if (isAhead(job, savepoint) && savepoint.status() == CheckpointStatus.COMPLETED) {
        String note = "the job restarts from savepoint " + savepoint.id();
        next = ProtocolSteps.apply(next, id, new Recovery.GoForward(savepoint.id(), note));
      } else if (isAhead(job, savepoint) && savepoint.status() == CheckpointStatus.COMMITTING) {
        next = ProtocolSteps.apply(next, id, new Decision.Abort(savepoint.id(), cause));
      }
    }
    return next;
  }
}
