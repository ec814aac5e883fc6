package io.cairn.api;

/**
 * The settings of a window operator that decide how panes are aggregated and how long they are
 * kept. A <em>pane</em> is a slice of time with the accumulator of its records. A window consists
 * of one or more panes, and sliding windows share panes.
 *
 * @param latenessMillis the allowed lateness
 * @param accumulators the serializer of the accumulators, which is kept here because creating it
 *     may be expensive
 */
record PaneRules<T, A>(
    Windows windows,
    long latenessMillis,
    Aggregate<? super T, A, ?> aggregate,
    Serializer<A> accumulators) {

  /** Returns the time from which a pane accepts no more records, and may be removed. */
  long overAt(long start, long end) {
    return windows.lastEnd(start, end) + latenessMillis;
  }

  /**
   * Returns the end of the next window that contains the given pane and ends after the given time.
   * If no such window is left, returns the time at which the pane may be removed.
   */
  long nextDue(long start, long end, long after) {
    long next = windows.nextEnd(start, end, after);
    return next == Long.MAX_VALUE ? overAt(start, end) : next;
  }
}
