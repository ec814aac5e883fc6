package io.cairn.coordinator.checkpoint.state;

/**
 * How long a job whose attempt has failed may wait for the uploads of a running checkpoint, so that
 * the checkpoint can be salvaged. The leader puts these limits into the event that ends the
 * attempt. A later release can then change them without changing the meaning of old logs.
 *
 * @param atMostMillis the longest wait, or 0 if nothing is salvaged
 * @param atLeastMillis the shortest wait, which applies even if the last completed checkpoint is
 *     more recent than that
 */
public record SalvageWait(long atMostMillis, long atLeastMillis) {
  /**
   * The longest wait for a lost agent to come back and finish its uploads. A process and its
   * session are up within a few seconds, and the rest of an upload takes a few more.
   */
  public static final long MAX_MILLIS = 10_000;

  /**
   * The shortest wait. It is twice the three seconds that a restarted agent may need to resume
   * work, so a shorter wait would be in vain.
   */
  public static final long MIN_MILLIS = 6_000;

  /** The limits that leaders put into events. */
  public static final SalvageWait OFFERED = new SalvageWait(MAX_MILLIS, MIN_MILLIS);

  /** The value that turns salvage off. */
  public static final SalvageWait NONE = new SalvageWait(0, 0);

  /** Raises negative values to 0. */
  public SalvageWait {
    atMostMillis = Math.max(0, atMostMillis);
    atLeastMillis = Math.max(0, atLeastMillis);
  }

  public boolean isNone() {
    return atMostMillis == 0;
  }

  /**
   * Returns the time to wait. It equals the processing time that would otherwise be repeated,
   * within the two limits.
   */
  public long millis(long atStakeMillis) {
    return Math.min(atMostMillis, Math.max(atLeastMillis, atStakeMillis));
  }
}
