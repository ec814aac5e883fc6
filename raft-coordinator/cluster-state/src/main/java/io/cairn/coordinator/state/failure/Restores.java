package io.cairn.coordinator.state.failure;

/**
 * Counts how often a job was restored from a checkpoint. The count is only displayed, and is not
 * part of the replicated state's hash.
 *
 * @param count the number of restores
 * @param lastWallMillis the wall-clock time at which the last restore started, or 0
 */
public record Restores(long count, long lastWallMillis) {
  /** The value before the first restore. */
  public static final Restores NONE = new Restores(0, 0);

  public Restores plus(long wallMillis) {
    return new Restores(count + 1, wallMillis);
  }
}
