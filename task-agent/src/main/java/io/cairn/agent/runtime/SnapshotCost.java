package io.cairn.agent.runtime;

import java.util.concurrent.TimeUnit;

/**
 * The cost of taking one snapshot.
 *
 * @param nanos the time for which the task was paused, plus the processor time used on other
 *     threads
 * @param pauseNanos the time for which the task was paused
 * @param atOnce the number of the job's tasks that can run at the same time; {@code nanos} is
 *     divided by this number to estimate how long the snapshot delays the whole job
 */
public record SnapshotCost(long nanos, long pauseNanos, int atOnce) {
  /** The cost of a snapshot that was not measured. */
  public static final SnapshotCost NONE = new SnapshotCost(0, 0, 1);

  /**
   * Returns how long the snapshot delays the whole job, in microseconds. {@code moreNanos} is first
   * added to this cost.
   */
  public long micros(long moreNanos) {
    return TimeUnit.NANOSECONDS.toMicros((nanos + moreNanos) / atOnce);
  }
}
