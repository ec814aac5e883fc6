package io.cairn.coordinator.state.model;

/**
 * When a job's backups last succeeded and failed. The times are only displayed, and are not part of
 * the replicated state's hash.
 *
 * @param goodWallMillis when the newest verified backup was reported, or 0
 * @param failedWallMillis when the newest failure was reported, or 0
 */
public record Backups(long goodWallMillis, long failedWallMillis) {
  /** The value before the first backup. */
  public static final Backups NONE = new Backups(0, 0);

  /** Returns a copy that includes one more result. */
  public Backups plus(boolean succeeded, long wallMillis) {
    return succeeded
        ? new Backups(wallMillis, failedWallMillis)
        : new Backups(goodWallMillis, wallMillis);
  }
}
