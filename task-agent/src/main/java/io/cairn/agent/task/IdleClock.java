package io.cairn.agent.task;

import java.util.concurrent.TimeUnit;

/**
 * Estimates the event time of a split that gets no records: it goes on from the newest record at
 * the pace of the clock, as far behind as the slowest record was that arrived while the source was
 * waiting for it. Of the task's thread.
 *
 * <p>Only differences of one clock that never jumps count. So it does not matter what time the
 * machine believes it to be, and old records that are fed by hand keep the watermark in their own
 * days. (Apache Beam's {@code CustomTimestampPolicyWithLimitedDelay} is alike.)
 */
final class IdleClock {
  /** A delay counts for one to two of these. */
  private static final long FORGOTTEN_AFTER_MILLIS = TimeUnit.DAYS.toMillis(1);

  private static final long NONE = Long.MIN_VALUE;

  // A delay is the clock's reading less a timestamp. The two have different zeros, so a delay is
  // only good for being subtracted from another reading.
  private long lastDelay = NONE;
  private long slowest = NONE;
  private long slowestBefore = NONE;
  private long slowestSince;

  /**
   * The split has a new newest record.
   *
   * @param nowMillis not before it was read
   * @param awaited whether the split had been read to its end before it came
   */
  void newest(long timestamp, long nowMillis, boolean awaited) {
    long delay = nowMillis - timestamp;
    // A split's first record is often a piece of history, which says nothing about the producer.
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

  /** Whether there is a record to go on from. */
  boolean isSet() {
    return lastDelay != NONE;
  }

  /** The oldest timestamp that a record written at this reading of the clock should have. */
  long eventTimeAt(long millis) {
    // If no delay was measured, it is at most that of the last record, which may have waited.
    return millis - (slowest == NONE ? lastDelay : Math.max(slowest, slowestBefore));
  }
}
