package io.cairn.coordinator.state.failure;

/**
 * An estimate of the time between two failures of a job. {@link
 * io.cairn.coordinator.state.model.Pace} uses the estimate to choose the checkpoint interval. The
 * estimate is not part of the replicated state's hash.
 *
 * @param meanMillis the mean time between failures, weighted towards the recent ones; 0 before the
 *     first failure
 * @param lastElapsedMillis the time of the last failure, by the clock in the replicated state
 */
public record FailureGap(long meanMillis, long lastElapsedMillis) {
  /** The estimate before the first failure. */
  public static final FailureGap NONE = new FailureGap(0, 0);

  /** The assumed time between failures of a job that has not failed yet. */
  static final long FIRST_MILLIS = 24 * 3_600_000L;

  private static final int WEIGHT = 4;

  public FailureGap plus(long elapsedMillis) {
    long gap = Math.max(0, elapsedMillis - lastElapsedMillis);
    long before = meanMillis == 0 ? FIRST_MILLIS : meanMillis;
    return new FailureGap(
        Math.max(1, before - before / WEIGHT + gap / WEIGHT), Math.max(0, elapsedMillis));
  }

  /**
   * Returns the expected time between failures. A long time without a failure raises the estimate.
   */
  public long expectedMillis(long elapsedMillis) {
    long before = meanMillis == 0 ? FIRST_MILLIS : meanMillis;
    return Math.max(before, elapsedMillis - lastElapsedMillis);
  }
}
