package io.cairn.api;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Keeps all panes of a key in one list, ordered by time. A <em>pane</em> is a slice of time with
 * the accumulator of its records, and a window consists of one or more panes. The list is stored as
 * a single value of the keyed state, called the <em>row</em>.
 *
 * <p>Each operation scans the list. This is the fastest layout for a few panes, and {@link
 * PaneTree} is the layout for many.
 */
final class PaneList<T, A> implements Panes<T, A> {
  private final PaneRules<T, A> rules;
  private final ValueState<List<Pane<A>>> row;
  private final List<Pane<A>> panes;
  private boolean changed;

  /** Takes over a mutable list of the panes that are stored in the row. */
  PaneList(PaneRules<T, A> rules, ValueState<List<Pane<A>>> row, List<Pane<A>> panes) {
    this.rules = rules;
    this.row = row;
    this.panes = panes;
  }

  @Override
  public boolean isEmpty() {
    return panes.isEmpty();
  }

  @Override
  public PaneBounds boundsFor(long timestamp) {
    if (rules.windows().calendar() != null) {
      return calendarBoundsFor(timestamp);
    }
    PaneBounds own = rules.windows().paneOf(timestamp);
    long start = own.start();
    long end = own.end();
    for (int i = indexEndingAfter(start); i < panes.size() && panes.get(i).start() < end; i++) {
      start = Math.min(start, panes.get(i).start());
      end = Math.max(end, panes.get(i).end());
    }
    return new PaneBounds(start, end);
  }

  /**
   * Finds the pane for a timestamp if the windows are calendar periods, such as days. The stored
   * panes may have been written on a machine with another version of the time zone database. Their
   * bounds may then differ from those of the periods that this machine computes. Such a difference
   * must never merge two days into one pane, or split one day into two.
   */
  private PaneBounds calendarBoundsFor(long timestamp) {
    int next = indexEndingAfter(timestamp);
    if (next < panes.size() && panes.get(next).start() <= timestamp) {
      return new PaneBounds(panes.get(next).start(), panes.get(next).end());
    }
    PaneBounds period = rules.windows().paneOf(timestamp);
    long gapStart = next == 0 ? Long.MIN_VALUE : panes.get(next - 1).end();
    long gapEnd = next == panes.size() ? Long.MAX_VALUE : panes.get(next).start();
    long start = Math.max(period.start(), gapStart);
    long end = Math.min(period.end(), gapEnd);
    // If the middle of a neighbouring pane lies in the period, that pane stands for the same
    // period. It is extended to include the record.
    if (next > 0 && period.contains(middle(panes.get(next - 1)))) {
      start = panes.get(next - 1).start();
    }
    if (next < panes.size() && period.contains(middle(panes.get(next)))) {
      end = panes.get(next).end();
    }
    return new PaneBounds(start, end);
  }

  private static long middle(Pane<?> pane) {
    return pane.start() + (pane.end() - pane.start()) / 2;
  }

  @Override
  public @Nullable PaneBounds firstEndingAfter(long time) {
    int index = indexEndingAfter(time);
    return index == panes.size()
        ? null
        : new PaneBounds(panes.get(index).start(), panes.get(index).end());
  }

  private int indexEndingAfter(long time) {
    int index = 0;
    while (index < panes.size() && panes.get(index).end() <= time) {
      index++;
    }
    return index;
  }

  @Override
  public boolean add(PaneBounds pane, T record, long now) {
    Aggregate<? super T, A, ?> aggregate = rules.aggregate();
    int from = indexEndingAfter(pane.start());
    int to = from;
    while (to < panes.size() && panes.get(to).start() < pane.end()) {
      to++;
    }
    A accumulator = from == to ? aggregate.begin() : panes.get(from).value();
    for (int i = from + 1; i < to; i++) { // The record joins several sessions.
      accumulator = aggregate.merge(accumulator, panes.get(i).value());
    }
    // A late record may extend a session that has already ended. The key's timer is then set for
    // the time when that session is to be removed. The session's new end may be earlier than that.
    boolean hasNewEnd = from == to || panes.get(to - 1).end() != pane.end();
    boolean dueFirst = hasNewEnd && rules.nextDue(pane.start(), pane.end(), now) < nextDue(now);
    Pane<A> updated = new Pane<>(pane.start(), pane.end(), aggregate.add(accumulator, record));
    if (from == to) {
      panes.add(from, updated);
    } else {
      panes.set(from, updated);
      panes.subList(from + 1, to).clear();
    }
    changed = true;
    return dueFirst;
  }

  /**
   * Moves the later sessions of another list into one that they overlap, and returns its new
   * bounds.
   */
  PaneBounds takeOverlapping(PaneBounds session, PaneList<T, A> later) {
    int index = indexEndingAfter(session.start());
    Pane<A> merged = panes.get(index);
    while (!later.isEmpty() && later.panes.get(0).start() < merged.end()) {
      Pane<A> next = later.panes.remove(0);
      merged =
          new Pane<>(
              merged.start(),
              Math.max(merged.end(), next.end()),
              rules.aggregate().merge(merged.value(), next.value()));
      panes.set(index, merged);
      changed = true;
      later.changed = true;
    }
    return new PaneBounds(merged.start(), merged.end());
  }

  @Override
  public long nextEnd(long after) {
    long least = Long.MAX_VALUE;
    for (int i = 0; i < panes.size(); i++) {
      Pane<A> pane = panes.get(i);
      least = Math.min(least, rules.windows().nextEnd(pane.start(), pane.end(), after));
    }
    return least;
  }

  @Override
  public long nextDue(long after) {
    long least = Long.MAX_VALUE;
    for (int i = 0; i < panes.size(); i++) {
      Pane<A> pane = panes.get(i);
      least = Math.min(least, rules.nextDue(pane.start(), pane.end(), after));
    }
    return least;
  }

  @Override
  public Pane<A> window(long end) {
    Windows windows = rules.windows();
    int from = 0;
    while (!windows.contains(end, panes.get(from))) {
      from++;
    }
    int to = from + 1;
    while (to < panes.size() && windows.contains(end, panes.get(to))) {
      to++;
    }
    A merged = panes.get(from).value();
    if (to - from > 1) {
      merged = rules.aggregate().begin(); // A merge may change its first argument.
      for (int i = from; i < to; i++) {
        merged = rules.aggregate().merge(merged, panes.get(i).value());
      }
    }
    long start = windows.paneIsWindow() ? panes.get(from).start() : end - windows.sizeMillis();
    return new Pane<>(start, end, merged);
  }

  @Override
  public void removeExpired(long time) {
    changed |= panes.removeIf(pane -> rules.overAt(pane.start(), pane.end()) <= time);
  }

  @Override
  public void save() {
    if (changed && panes.isEmpty()) {
      row.clear();
    } else if (changed) {
      row.put(panes);
    }
    changed = false;
  }
}
