package io.cairn.coordinator.state.setting;

/**
 * The limits on how long a failed job waits in order to salvage a checkpoint that was in progress.
 * To salvage a checkpoint is to let its uploads finish after the job has failed, so that the job
 * can restart from it.
 *
 * <p>The leader puts these limits into the log event that records the failure. A later release can
 * therefore change the limits without changing the meaning of old logs.
 *
 * @param atMostMillis the longest wait, or 0 if nothing is salvaged
 * @param atLeastMillis the shortest wait. The job is willing to wait this long even if less
 *     processing time than this is at stake
 */
public record SalvageWait(long atMostMillis, long atLeastMillis) {
  /**
   * The longest wait for a lost agent to come back and finish its uploads. An agent restarts and
   * reconnects within a few seconds, and finishing an upload takes a few seconds more.
   */
  public static final long MAX_MILLIS = 10_000;

  /**
   * The shortest wait. A restarted agent may need three seconds to resume its uploads, so a much
   * shorter wait would be useless. This value is twice those three seconds.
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
   * Returns the time to wait. It equals the processing time that would have to be repeated without
   * salvage, clamped to the two limits.
   */
  public long millis(long atStakeMillis) {
    return Math.min(atMostMillis, Math.max(atLeastMillis, atStakeMillis));
  }
}
