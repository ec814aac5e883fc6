package io.cairn.api;

/**
 * The settings of a window operator that decide how panes are aggregated and how long they are
 * kept.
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

  /** Returns when the next window of a pane ends, or else when the pane may be removed. */
  long nextDue(long start, long end, long after) {
    long next = windows.nextEnd(start, end, after);
    return next == Long.MAX_VALUE ? overAt(start, end) : next;
  }
}
