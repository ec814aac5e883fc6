package io.cairn.coordinator.checkpoint.state;

/**
 * Counts a job's failures in a row, and says when its next attempt is due. An attempt is one
 * deployment of a job, and each restart begins a new one.
 *
 * @param failuresInRow the attempts that have failed since the last completed checkpoint. For a job
 *     without periodic checkpoints, the count is reset when an attempt lasts for {@link
 *     #FORGIVEN_AFTER_MILLIS}
 * @param notBeforeElapsedMillis when the next attempt is due, by the clock in the replicated state
 */
public record RestartBudget(int failuresInRow, long notBeforeElapsedMillis) {
  /**
   * How long an attempt must last before the job's earlier failures no longer count. This applies
   * only to jobs without periodic checkpoints. The ten minutes are counted from the time when the
   * attempt was due.
   */
  public static final long FORGIVEN_AFTER_MILLIS = 600_000;

  /** The budget of a job that has not failed yet. */
  public static final RestartBudget FRESH = new RestartBudget(0, 0);
}
