package io.cairn.agent.uploads;

/**
 * Identifies the snapshot that one task has taken for one checkpoint.
 *
 * @param task the task's number in its job, starting at 0
 */
public record SnapshotId(long jobId, long attempt, long checkpointId, int task) {

  public SnapshotId {
    if (jobId <= 0 || attempt <= 0 || checkpointId <= 0 || task < 0) {
      throw new IllegalArgumentException(
          "job " + jobId + " attempt " + attempt + " checkpoint " + checkpointId + " task " + task);
    }
  }

  /** Returns a human-readable text, such as {@code job-7 attempt 2 checkpoint 31 task 4}. */
  @Override
  public String toString() {
    return "job-" + jobId + " attempt " + attempt + " checkpoint " + checkpointId + " task " + task;
  }
}
