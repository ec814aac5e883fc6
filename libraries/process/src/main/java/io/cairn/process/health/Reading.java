package io.cairn.process.health;

/**
 * What the recent probes of one resource have shown. A <em>trouble</em> begins with a probe that
 * fails or is slow, and ends when several probes in a row have passed.
 *
 * @param troubleMillis how long the present trouble has lasted, or 0 if there is none
 * @param failingMillis the part of that time in which probes failed, less the part in which they
 *     passed
 * @param healthyMillis how long probes have passed without a failure, or 0 if the last one has not
 *     passed. It is {@link #ALWAYS} if none has ever failed
 * @param why the last failure of the present trouble, for people
 */
public record Reading(long troubleMillis, long failingMillis, long healthyMillis, String why) {
  /** The healthy time of a resource that has never failed. */
  public static final long ALWAYS = Integer.MAX_VALUE;

  /** The reading of a resource that has never failed. */
  public static final Reading HEALTHY = new Reading(0, 0, ALWAYS, "");

  /** The reading of a resource that has not been probed. */
  public static final Reading UNKNOWN = new Reading(0, 0, 0, "");

  private static final int MAX_CHARS = 1_000;

  /** Bounds the text, because it may come from another process. */
  public Reading {
    why = why.substring(0, Math.min(why.length(), MAX_CHARS));
  }

  /** Returns the reading of a resource that has failed without a pause for this long. */
  public static Reading failing(long millis, String why) {
    return new Reading(millis, millis, 0, why);
  }

  /** Returns the reading of a process's essential threads. */
  public static Reading of(EssentialThreads threads) {
    return threads
        .longest()
        .map(stuck -> failing(stuck.millis(), stuck.describe()))
        .orElse(HEALTHY);
  }

  /** Returns whether the last probe has failed, or the present one is overdue. */
  public boolean isFailing() {
    return troubleMillis > 0 && healthyMillis == 0;
  }
}
