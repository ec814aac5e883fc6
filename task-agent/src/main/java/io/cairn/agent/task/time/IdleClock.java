package io.cairn.agent.task.time;

import java.util.concurrent.TimeUnit;

/**
 * Estimates the current event time of a split that receives no records. The estimate starts at the
 * newest record's timestamp and advances with processing time. To be safe, the estimate allows for
 * the longest delay that any record has recently had on its way to the source. Only records that
 * arrived while the source was waiting for input count towards that delay. Only the task's thread
 * may use this class.
 *
 * <p>The estimate uses only differences between readings of a monotonic clock. So a wrong wall
 * clock has no effect, and if a user feeds in old records, the watermark stays near their dates.
 * Apache Beam's {@code CustomTimestampPolicyWithLimitedDelay} works in a similar way.
 */
final class IdleClock {
  /**
   * Delays are measured in periods of this length. Only the current and the previous period count
   * towards the longest delay.
   */
  private static final long FORGOTTEN_AFTER_MILLIS = TimeUnit.DAYS.toMillis(1);

  private static final long NONE = Long.MIN_VALUE;

  // A delay is a reading of the monotonic clock minus a record's timestamp. The clock and the
  // timestamps have different origins, so a delay means nothing by itself. Subtracting it from a
  // later clock reading gives an event time again.
  private long lastDelay = NONE;
  private long slowest = NONE;
  private long slowestBefore = NONE;
  private long slowestSince;

  /**
   * Registers a record that has the split's highest timestamp so far.
   *
   * @param nowMillis a reading of the monotonic clock that was taken after the record was read
   * @param awaited whether the split had been read to its end before the record arrived
   */
  void newest(long timestamp, long nowMillis, boolean awaited) {
    long delay = nowMillis - timestamp;
    // A split's first record is often old data, so it says nothing about the producer's delay.
    if (awaited && lastDelay != NONE) {
      measured(delay, nowMillis);
    }
    lastDelay = delay;
  }

  private void measured(long delay, long nowMillis) {
    if (slowest != NONE && nowMillis - slowestSince < FORGOTTEN_AFTER_MILLIS) {
      slowest = Math.max(slowest, delay);
      return;
    }
    slowestBefore = slowest;
    slowest = delay;
    slowestSince = nowMillis;
  }

  /** Returns whether a record has been registered, which {@link #eventTimeAt} requires. */
  boolean isSet() {
    return lastDelay != NONE;
  }

  /**
   * Returns the estimated event time at the given reading of the monotonic clock. A record that is
   * written at that moment is expected to have this timestamp or a later one.
   */
  long eventTimeAt(long millis) {
    // Without a measured delay, the last record's delay is used. It is an upper bound, because that
    // record may have waited in the split before it was read.
    return millis - (slowest == NONE ? lastDelay : Math.max(slowest, slowestBefore));
  }
}
