package io.cairn.api;

import org.jspecify.annotations.Nullable;

/**
 * The place in time at which one definition of windows hands over to the next.
 *
 * <p>The old windows that had begun at the change finish. The new definition has the windows that
 * end after the last of them. If such a window would begin before the first old window that was
 * never opened, it is shortened to begin there, because the earlier records may be gone. So every
 * record has a window, and every window has all records between its bounds. If both definitions are
 * without overlap, every record has exactly one window.
 *
 * @param start the start of the first old window that is never opened
 * @param end the end of the last old window
 */
record WindowCut(long start, long end) {
  /** The cut before the first definition. */
  static final WindowCut BEGINNING = new WindowCut(Long.MIN_VALUE, Long.MIN_VALUE);

  /** The cut after the current definition. */
  static final WindowCut NEVER = new WindowCut(Long.MAX_VALUE, Long.MAX_VALUE);

  /**
   * The most definitions that a task can have at once. Each costs a state, or a range of spans, and
   * a lookup for each record.
   */
  static final int MAX_DEFINITIONS = 32;

  /** Clocks and watermarks that are right never differ from a timestamp by more than a day. */
  private static final long FAR_AHEAD_MILLIS = 86_400_000;

  /** Returns the time of the earliest record that the windows after this cut take. */
  long firstRecord(Windows next) {
    return next.areSessions() ? end : start;
  }

  /** Returns the time from which the windows before this cut take no records. */
  long recordsUntil(Windows old) {
    return old.paneIsWindow() ? start : end;
  }

  /**
   * Returns the cut that ends the windows which follow this cut.
   *
   * @param now the watermark or the processing time at the change
   * @param last the latest pane that has records, which may be ahead of the watermark
   */
  WindowCut next(Windows old, long now, @Nullable PaneBounds last) {
    long from = firstRecord(old);
    boolean hasBegun = now != Long.MIN_VALUE && now >= from;
    if (!hasBegun && last == null) {
      return new WindowCut(from, end);
    }
    if (old.paneIsWindow()) {
      long over = hasBegun && old.hasPeriods() ? old.paneOf(now).end() : now;
      over = Math.max(Math.max(over, from), last == null ? from : last.end());
      return new WindowCut(over, Math.max(end, over));
    }
    long latest = Math.max(Math.max(now, from), last == null ? from : last.start());
    long lastStart = Math.floorDiv(latest, old.stepMillis()) * old.stepMillis();
    return new WindowCut(lastStart + old.stepMillis(), Math.max(end, lastStart + old.sizeMillis()));
  }

  /**
   * Returns the latest start of a pane that may postpone a change. Without this limit, one record
   * with a wrong date could keep the old windows for years. A later pane is still emitted under the
   * old definition, but takes no more records.
   */
  static long latestPane(Windows old, ParameterStore.Generation ended) {
    if (ended.endedMillis() == Long.MIN_VALUE) {
      return Long.MAX_VALUE;
    }
    long now = Math.max(ended.endedMillis(), ended.endedClockMillis());
    return Millis.plus(Millis.plus(now, FAR_AHEAD_MILLIS), old.sizeMillis());
  }

  /** Refuses a change that would exceed {@link #MAX_DEFINITIONS}. */
  static void checkCount(ParameterHistory history, int ended) {
    if (ended >= MAX_DEFINITIONS) {
      throw history.refusal(
          "windows",
          "the current definition",
          "another one",
          "windows of " + ended + " definitions are still open");
    }
  }
}
