package io.cairn.coordinator.leader.plan;

import io.cairn.coordinator.protocol.CheckpointState;
import io.cairn.coordinator.protocol.value.Attempt;
import io.cairn.coordinator.state.model.JobState;
import io.cairn.coordinator.state.model.JobStatus;

/**
 * An execution attempt of a job that follows the loss of an agent, a drain, a rescale, or a restart
 * that a user has requested. Its first checkpoint begins almost at once, because output becomes
 * visible only with a checkpoint.
 *
 * <p>An attempt that follows the failure of a task keeps the ordinary schedule. The reason is that
 * a completed checkpoint resets the count of failures. With an early checkpoint, a job that always
 * fails after a few seconds would never reach its limit of restarts.
 *
 * @param checkpointMillis when the first checkpoint is due, by the clock in the replicated state;
 *     {@link Long#MAX_VALUE} until the attempt runs
 */
public record Resumption(Attempt attempt, long checkpointMillis) {
  /** The time that the tasks get to process their first records. */
  public static final long FIRST_CHECKPOINT_MILLIS = 100;

  /**
   * How long new standbys wait at most before they copy state, counted from the time when the first
   * checkpoint is due. A standby is an agent that keeps a copy of an operator chain's state, so
   * that it can take the chain over.
   */
  public static final long HOLDS_COPIES_MILLIS = 2_000;

  /**
   * Returns whether the job's output is still paused. New standbys do not begin to copy then,
   * because their downloads would compete with the checkpoint that ends the pause.
   */
  public boolean holdsNewCopiesBack(LeaderView view, JobState job) {
    CheckpointState newest = job.checkpoint(job.newestCompleted());
    return job.status() == JobStatus.RUNNING
        && (newest == null || !newest.attempt().equals(attempt))
        && view.elapsedMillis() - checkpointMillis < HOLDS_COPIES_MILLIS;
  }
}
