package io.cairn.api;

import io.cairn.api.WindowHistory.Definition;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * The windows of one key while windows of an earlier definition may be open. It is loaded anew for
 * each record and each timer. {@link WindowCut} explains which definition has which windows.
 *
 * <p>A cut depends on the watermark at the change, and on the panes that the key had ahead of that
 * watermark. It is computed when the key is first used after the change, and is stored for as long
 * as computing it again would give another result.
 */
final class ChangingWindows<T, A> {
  private final List<Definition<T, A>> definitions;
  private final ValueState<List<WindowCut>> state;
  private final @Nullable List<WindowCut> stored;
  private final List<Panes<T, A>> panes = new ArrayList<>();

  /** The cut after each definition but the last. */
  private final List<WindowCut> cuts;

  /** Receives the bounds and the accumulator of a window. */
  interface Results<A> {
    void emit(Pane<A> window) throws Exception;
  }

  ChangingWindows(List<Definition<T, A>> definitions, ValueState<List<WindowCut>> state) {
    this.definitions = definitions;
    this.state = state;
    this.stored = state.get();
    this.cuts = new ArrayList<>(stored == null ? List.of() : stored);
    definitions.forEach(definition -> panes.add(definition.store().load()));
    for (int index = cuts.size(); index < definitions.size() - 1; index++) {
      long changedAt = definitions.get(index).generation().endedMillis();
      cuts.add(before(index).next(windows(index), changedAt, lastPane(index)));
    }
  }

  /** Returns the cuts of a key that had no panes at any change. */
  static List<WindowCut> usualCuts(List<? extends Definition<?, ?>> definitions) {
    List<WindowCut> cuts = new ArrayList<>();
    WindowCut cut = WindowCut.BEGINNING;
    for (Definition<?, ?> ended : definitions.subList(0, definitions.size() - 1)) {
      cut = cut.next(ended.rules().windows(), ended.generation().endedMillis(), null);
      cuts.add(cut);
    }
    return cuts;
  }

  /** Returns the time from which every record that the cuts would affect is late. */
  static long overAt(List<? extends Definition<?, ?>> definitions, List<WindowCut> cuts) {
    return cuts.isEmpty()
        ? Long.MIN_VALUE
        : Millis.plus(cuts.get(cuts.size() - 1).end(), longestMillis(definitions));
  }

  static long longestMillis(List<? extends Definition<?, ?>> definitions) {
    long longest = 0;
    for (Definition<?, ?> one : definitions) {
      PaneRules<?, ?> rules = one.rules();
      longest =
          Math.max(longest, Millis.plus(rules.windows().sizeMillis(), rules.latenessMillis()));
    }
    return longest;
  }

  private @Nullable PaneBounds lastPane(int index) {
    ParameterStore.Generation ended = definitions.get(index).generation();
    long latest = WindowCut.latestPane(windows(index), ended);
    PaneBounds last = null;
    PaneBounds next = panes.get(index).firstEndingAfter(ended.endedMillis());
    while (next != null && next.start() <= latest) {
      last = next;
      next = panes.get(index).firstEndingAfter(next.end());
    }
    return last;
  }

  private Windows windows(int index) {
    return definitions.get(index).rules().windows();
  }

  private WindowCut before(int index) {
    return index == 0 ? WindowCut.BEGINNING : cuts.get(index - 1);
  }

  private WindowCut after(int index) {
    return index == cuts.size() ? WindowCut.NEVER : cuts.get(index);
  }

  /**
   * Adds a record to its windows, and emits the updated results of those that have ended.
   *
   * @return false if the record is too late for all its windows
   */
  boolean add(T record, long timestamp, long now, Timers timers, Results<A> results)
      throws Exception {
    if (catchUp(Millis.plus(now, 1), results) && nextDue(now) != Long.MAX_VALUE) {
      timers.set(nextDue(now));
    }
    boolean counts = false;
    for (int index = 0; index < panes.size(); index++) {
      PaneRules<T, A> rules = definitions.get(index).rules();
      Windows windows = rules.windows();
      if (timestamp < before(index).firstRecord(windows)
          || timestamp >= after(index).recordsUntil(windows)) {
        continue;
      }
      PaneBounds pane = panes.get(index).boundsFor(timestamp);
      if (rules.overAt(pane.start(), pane.end()) <= now) {
        continue;
      }
      // The record is added even if only earlier definitions have windows for it. The next change
      // must see it, so that it begins no window that would lack the record.
      if (panes.get(index).add(pane, record, now)) {
        timers.set(rules.nextDue(pane.start(), pane.end(), now));
      }
      if (index < cuts.size() && areAllSessions(index)) {
        pane = mergeSessions(index, pane);
      } else if (windows.areSessions() && index < cuts.size() && now < after(index).start()) {
        extendSession(index, pane.end());
      }
      counts |= emitUpdates(index, pane, now, results);
    }
    return counts;
  }

  /** Moves the cuts behind an old session, unless a later definition has begun for this key. */
  private void extendSession(int index, long end) {
    if (panes.subList(index + 1, panes.size()).stream().allMatch(Panes::isEmpty)) {
      moveCuts(index, end);
    }
  }

  private void moveCuts(int first, long end) {
    for (int later = first; later < cuts.size(); later++) {
      WindowCut cut = cuts.get(later);
      cuts.set(later, new WindowCut(Math.max(cut.start(), end), Math.max(cut.end(), end)));
    }
  }

  private boolean areAllSessions(int first) {
    return IntStream.range(first, panes.size()).allMatch(index -> windows(index).areSessions());
  }

  /**
   * Lets an old session take in the sessions of later gaps that it has reached, and returns its
   * bounds.
   */
  private PaneBounds mergeSessions(int index, PaneBounds session) {
    PaneBounds merged = session;
    for (Panes<T, A> later : panes.subList(index + 1, panes.size())) {
      if (panes.get(index) instanceof PaneList<T, A> own && later instanceof PaneList<T, A> other) {
        merged = own.takeOverlapping(merged, other);
      }
    }
    moveCuts(index, merged.end());
    return merged;
  }

  /** Returns whether the definition has a window with this pane that still takes records. */
  private boolean emitUpdates(int index, PaneBounds pane, long now, Results<A> results)
      throws Exception {
    Windows windows = windows(index);
    long lateness = definitions.get(index).rules().latenessMillis();
    long closed = Math.max(Millis.plus(now, -lateness), before(index).end());
    long first = windows.nextEnd(pane.start(), pane.end(), closed);
    for (long end = first; end <= now; end = windows.nextEnd(pane.start(), pane.end(), end)) {
      emit(index, end, results);
    }
    return first != Long.MAX_VALUE && has(index, first);
  }

  /**
   * Handles the events before a time for panes whose definition was only recognized. The key's
   * timer was set for the real definition, and may be later than the ends of those panes.
   *
   * @return whether the key has such panes, and is used for the first time since the change
   */
  private boolean catchUp(long until, Results<A> results) throws Exception {
    if (stored != null || !windows(0).isRecognized() || panes.get(0).isEmpty()) {
      return false;
    }
    long time = panes.get(0).nextDue(definitions.get(0).generation().endedMillis());
    for (; time < until; time = panes.get(0).nextDue(time)) {
      fire(0, time, results);
    }
    return true;
  }

  /** Emits the windows that end at the given time, and removes expired panes. */
  void fire(long time, Results<A> results) throws Exception {
    var unused = catchUp(time, results);
    for (int index = 0; index < panes.size(); index++) {
      fire(index, time, results);
    }
  }

  private void fire(int index, long time, Results<A> results) throws Exception {
    if (panes.get(index).nextEnd(time - 1) == time) {
      emit(index, time, results);
    }
    panes.get(index).removeExpired(time);
  }

  /** Handles all remaining events from the given time on, at the end of the input. */
  void fireAll(long from, Results<A> results) throws Exception {
    fire(from, results);
    for (long time = nextOfPanes(from); time != Long.MAX_VALUE; time = nextOfPanes(time)) {
      for (int index = 0; index < panes.size(); index++) {
        fire(index, time, results);
      }
    }
    save(Long.MAX_VALUE);
  }

  /** Emits an early result for each window that has not ended. */
  void emitEarly(long now, Results<A> results) throws Exception {
    for (int index = 0; index < panes.size(); index++) {
      Panes<T, A> own = panes.get(index);
      for (long end = own.nextEnd(now); end != Long.MAX_VALUE; end = own.nextEnd(end)) {
        emit(index, end, results);
      }
    }
  }

  private void emit(int index, long end, Results<A> results) throws Exception {
    if (has(index, end)) {
      Pane<A> window = panes.get(index).window(end);
      // A session begins with its first record, and may outlast the cuts that the key has stored.
      long start =
          windows(index).areSessions()
              ? window.start()
              : Math.max(window.start(), before(index).start());
      results.emit(new Pane<>(start, end, window.value()));
    }
  }

  /** Returns whether the window with this end belongs to its definition. */
  private boolean has(int index, long end) {
    Windows windows = windows(index);
    long last = after(index).end();
    if (end <= last || windows.paneIsWindow()) {
      return end > before(index).end();
    }
    // Only a pane that was too far ahead to postpone the change can lie behind the cut.
    PaneBounds ahead =
        panes.get(index).firstEndingAfter(Math.max(last, end - windows.sizeMillis()));
    return ahead != null && ahead.start() >= last && ahead.start() < end;
  }

  /** Returns when the key next needs a timer, or {@link Long#MAX_VALUE} if it needs none. */
  long nextDue(long after) {
    long next = nextOfPanes(after);
    return !hasEarlierPanes() && needsCuts(after) ? Math.min(next, cutsExpireAt()) : next;
  }

  private long nextOfPanes(long after) {
    long next = Long.MAX_VALUE;
    for (Panes<T, A> own : panes) {
      next = Math.min(next, own.nextDue(after));
    }
    return next;
  }

  private boolean hasEarlierPanes() {
    return !panes.subList(0, cuts.size()).stream().allMatch(Panes::isEmpty);
  }

  private boolean needsCuts(long now) {
    return hasEarlierPanes() || (now < cutsExpireAt() && !cuts.equals(usualCuts(definitions)));
  }

  /**
   * Returns when the usual cuts can replace those of the key. They may be the later ones, if an old
   * window of the key has outlasted a whole definition.
   */
  private long cutsExpireAt() {
    return Math.max(overAt(definitions, cuts), overAt(definitions, usualCuts(definitions)));
  }

  /** Writes the changes to the keyed state. */
  void save(long now) {
    panes.forEach(Panes::save);
    if (needsCuts(now)) {
      if (!cuts.equals(stored)) {
        state.put(cuts);
      }
    } else if (stored != null) {
      state.clear();
    }
  }
}
