package io.cairn.api;

import org.jspecify.annotations.Nullable;

/**
 * The panes of the current key, as {@link WindowOperator} uses them. A <em>pane</em> is a slice of
 * time with the accumulator of its records, and a window consists of one or more panes. {@link
 * PaneStore} loads the panes anew for each record and each timer. All times are in milliseconds
 * since 1970.
 *
 * @param <T> the record type
 * @param <A> the accumulator type
 */
sealed interface Panes<T, A> permits PaneList, PaneTree {

  boolean isEmpty();

  /**
   * Returns the bounds of the pane for a record with this timestamp. They are the bounds after the
   * record has been added, which matters because a record can extend a session.
   */
  PaneBounds boundsFor(long timestamp);

  /**
   * Adds a record to its pane.
   *
   * @param pane the result of {@link #boundsFor}
   * @param now the watermark or the processing time
   * @return whether this pane needs a timer earlier than any other pane of the key does
   */
  boolean add(PaneBounds pane, T record, long now);

  /** Returns the bounds of the first pane that ends after the given time, if there is one. */
  @Nullable PaneBounds firstEndingAfter(long time);

  /**
   * Returns the end of the first window that has a pane and ends after the given time, or {@link
   * Long#MAX_VALUE} if there is none.
   */
  long nextEnd(long after);

  /**
   * Returns when the key next needs a timer after the given time, either to emit a window or to
   * remove panes. Returns {@link Long#MAX_VALUE} if there are no panes.
   */
  long nextDue(long after);

  /**
   * Returns the bounds and the accumulator of the window with the given end. That window must have
   * a pane. Its panes are merged in the order of time.
   */
  Pane<A> window(long end);

  /** Removes panes that no window needs at the given time or later. */
  void removeExpired(long time);

  /** Writes the changes to the keyed state. */
  void save();
}
