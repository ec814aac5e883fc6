package io.cairn.coordinator.checkpoint.state;

/**
 * How long a job whose attempt has failed may wait for the uploads of a running checkpoint, so that
 * the checkpoint can be salvaged. The leader puts these limits into the event that ends the
 * attempt. A later release can then change them without changing the meaning of old logs.
 *
 * @param atMostMillis the longest wait, or 0 if nothing is salvaged
 * @param atLeastMillis the shortest wait, which applies even if salvage would save less processing
 *     time than this
 */
public record SalvageWait(long atMostMillis, long atLeastMillis) {
  /**
   * The longest wait for a lost agent to come back and finish its uploads. An agent restarts and
   * reconnects within a few seconds, and finishing an upload takes a few seconds more.
   */
  public static final long MAX_MILLIS = 10_000;

  /**
   * The shortest wait. A restarted agent may need three seconds to resume its uploads, so a much
   * shorter wait would be useless. This value is twice that time.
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
