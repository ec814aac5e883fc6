package io.cairn.agent.runtime;

import java.util.concurrent.TimeUnit;

/**
 * The cost of taking one snapshot.
 *
 * @param nanos the time for which the task was paused, plus the processor time used on other
 *     threads
 * @param atOnce the number of the job's tasks that can run at the same time; the cost is divided by
 *     it to get the delay of the whole job
 */
public record SnapshotCost(long nanos, int atOnce) {
  /** The cost of a snapshot that was not measured. */
  public static final SnapshotCost NONE = new SnapshotCost(0, 1);

  /** Returns the delay of the whole job in microseconds, after adding a further cost. */
  public long micros(long moreNanos) {
    return TimeUnit.NANOSECONDS.toMicros((nanos + moreNanos) / atOnce);
  }
}
