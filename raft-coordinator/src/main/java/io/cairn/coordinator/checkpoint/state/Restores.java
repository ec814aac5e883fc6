package io.cairn.coordinator.checkpoint.state;

/**
 * Counts the attempts of a job that started from a checkpoint. It is only displayed, and is not
 * hashed.
 *
 * @param count the number of such attempts
 * @param lastWallMillis the wall-clock time at which the last one started, or 0
 */
public record Restores(long count, long lastWallMillis) {
  /** The value before the first restore. */
  public static final Restores NONE = new Restores(0, 0);

  Restores plus(long wallMillis) {
    return new Restores(count + 1, wallMillis);
  }
}
