package io.cairn.api;

import io.cairn.api.ParameterStore.Generation;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The definitions of windows that a {@link WindowJoin} has: the current one, and the earlier ones
 * whose windows may still be open. Each definition has its own range of span numbers, and a {@link
 * WindowCut} hands over from one to the next. All keys of a key group have the same cuts. Only the
 * task's thread may use this class.
 */
final class JoinWindows {
  private final ParameterHistory history;
  private final Windows windows;
  private final List<SpanState<?, ?>> states;
  private final List<Definition> unchanged;
  private final Map<Integer, List<Definition>> byKeyGroup = new HashMap<>();

  /** One definition, in one key group. */
  static final class Definition {
    private final Windows windows;
    private final int generation;
    private final long base;
    private final WindowCut before;
    private final WindowCut after;

    /** The latest span of an earlier definition that has rows, or Long.MIN_VALUE. */
    private long newestSpan = Long.MIN_VALUE;

    private Definition(Windows windows, int generation, WindowCut before, WindowCut after) {
      this.windows = windows;
      this.generation = generation;
      this.base = EarlierSpans.base(generation);
      this.before = before;
      this.after = after;
    }

    Windows windows() {
      return windows;
    }

    /** Returns the end of the last window of the definitions before this one. */
    long endsAfter() {
      return before.end();
    }

    /** Returns the end of this definition's last window, apart from those that are far ahead. */
    long lastEnd() {
      return windows.paneIsWindow() ? Long.MAX_VALUE : after.end();
    }

    /** Returns whether a record belongs to one of this definition's windows that is still open. */
    boolean takes(long timestamp, PaneBounds pane, long watermark) {
      long last = Math.min(windows.lastEnd(pane.start(), pane.end()), lastEnd());
      return timestamp >= before.start()
          && timestamp < after.recordsUntil(windows)
          && last > Math.max(watermark, before.end());
    }

    long spanOf(PaneBounds pane) {
      CalendarPeriods calendar = windows.calendar();
      return base
          + (calendar != null
              ? calendar.periodOf(pane.start()).number()
              : Math.floorDiv(pane.start(), windows.paneMillis()));
    }

    /** Returns the span of a pane to which a record is about to be added. */
    long spanToWrite(PaneBounds pane) {
      long span = spanOf(pane);
      newestSpan = Math.max(newestSpan, span);
      return span;
    }

    /** Returns the span of the calendar period that ends at about the given time. */
    long spanEndingNear(CalendarPeriods calendar, long end) {
      return base + calendar.numberEndingNear(end);
    }

    private PaneBounds paneOf(long span) {
      CalendarPeriods calendar = windows.calendar();
      return calendar != null
          ? calendar.boundsOf(span - base)
          : windows.paneOf((span - base) * windows.paneMillis());
    }

    private long firstNeededSpan(long watermark) {
      CalendarPeriods calendar = windows.calendar();
      return calendar != null
          ? spanEndingNear(calendar, watermark)
          : spanOf(windows.paneOf(watermark - windows.sizeMillis()));
    }

    private boolean isEnd(long time) {
      return windows.paneIsWindow()
          ? windows.paneOf(time).start() == time
          : Math.floorMod(time - windows.sizeMillis(), windows.stepMillis()) == 0;
    }
  }

  /** Records the declared windows. The states and the timers must have been declared. */
  JoinWindows(ParameterHistory history, Windows windows, List<SpanState<?, ?>> states) {
    this.history = history;
    this.windows = windows;
    this.states = states;
    this.unchanged = List.of(new Definition(windows, 0, WindowCut.BEGINNING, WindowCut.NEVER));
    if (history.isUnknown()) {
      history.reportIfUnknown(
          "windows and kind of join",
          "the new version is refused at its start if the stored rows do not fit its windows");
      checkUnrecorded();
    }
    history.record("open windows finish under their old definition", this::review);
    if (history.number() > 0) {
      states.forEach(state -> state.beginAt(EarlierSpans.firstSpan(history.number())));
    }
  }

  /**
   * Refuses windows that cannot be those of a state that has not recorded them. The rows do not
   * hold their times, but each timer is the end of a window that has a row of the first stream.
   */
  private void checkUnrecorded() {
    long end = history.store().firstEventTimer();
    if (end == Long.MAX_VALUE) {
      return;
    }
    Definition declared = unchanged.get(0);
    long first = declared.firstNeededSpan(end);
    long last = Math.max(first, declared.spanOf(windows.paneOf(end - 1)));
    long newest = Long.MIN_VALUE;
    for (int group : history.keyGroups()) {
      for (long span : states.get(0).spansBefore(group, Long.MAX_VALUE)) {
        if (span >= first && span <= last && (windows.paneIsWindow() || declared.isEnd(end))) {
          return;
        }
        newest = Math.max(newest, span);
      }
    }
    if (newest != Long.MIN_VALUE) {
      long seconds = newest > 0 ? Math.max(1, Math.round(end / 1000.0 / (newest + 1))) : 0;
      throw history.refusal(
          "windows",
          seconds == 0 ? "other windows" : "panes of about " + Millis.text(1000 * seconds),
          windows.toString(),
          "a checkpoint records the old ones only if this release has run with them");
    }
  }

  /**
   * Postpones a change until after the panes that a key group has ahead of its watermark, and
   * forgets the definitions that nothing depends on.
   */
  private List<Generation> review(int keyGroup, List<Generation> ended) {
    List<Definition> all = parse(ended);
    Generation last = ended.get(ended.size() - 1);
    Definition ending = all.get(all.size() - 1);
    long latest = last.endedMillis();
    long neededUntil = Millis.plus(ending.before.end(), ending.windows.sizeMillis());
    for (Definition one : all) {
      for (long span : spans(keyGroup, one)) {
        PaneBounds pane = one.paneOf(span);
        if (pane.start() <= WindowCut.latestPane(one.windows, last)) {
          latest = Math.max(latest, pane.end() - 1);
        }
        if (one.generation != ending.generation) {
          neededUntil = Math.max(neededUntil, one.windows.lastEnd(pane.start(), pane.end()));
        }
      }
    }
    List<Generation> kept = new ArrayList<>(ended.subList(0, ended.size() - 1));
    if (neededUntil < Math.min(last.endedMillis(), history.store().firstEventTimer())) {
      kept.clear();
      long first = EarlierSpans.firstSpan(ending.generation);
      states.forEach(state -> state.drop(keyGroup, Long.MIN_VALUE, first));
    }
    kept.add(new Generation(last.number(), last.values(), latest, last.endedClockMillis()));
    WindowCut.checkCount(history, kept.size());
    return kept;
  }

  private List<Long> spans(int keyGroup, Definition of) {
    List<Long> spans = new ArrayList<>();
    for (SpanState<?, ?> state : states) {
      for (long span : state.spansBefore(keyGroup, EarlierSpans.firstSpan(of.generation + 1))) {
        if (EarlierSpans.generationOf(span) == of.generation) {
          spans.add(span);
        }
      }
    }
    return spans;
  }

  /** Returns the definitions of some generations. The last one has no end. */
  private static List<Definition> parse(List<Generation> generations) {
    List<Definition> all = new ArrayList<>();
    WindowCut before = WindowCut.BEGINNING;
    for (Generation one : generations) {
      Windows windows = Windows.of(one.values());
      boolean isLast = all.size() == generations.size() - 1;
      WindowCut after = isLast ? WindowCut.NEVER : before.next(windows, one.endedMillis(), null);
      all.add(new Definition(windows, one.number(), before, after));
      before = after;
    }
    return all;
  }

  /** Returns the longest size of a window among all definitions. */
  long longestMillis() {
    long longest = windows.sizeMillis();
    for (int group : history.number() == 0 ? new int[0] : history.keyGroups()) {
      for (Generation one : history.of(group)) {
        longest = Math.max(longest, Windows.of(one.values()).sizeMillis());
      }
    }
    return longest;
  }

  /** Returns the definitions of the current key, oldest first. */
  List<Definition> definitions() {
    return history.number() == 0
        ? unchanged
        : byKeyGroup.computeIfAbsent(history.store().keyGroup(), this::load);
  }

  private List<Definition> load(int keyGroup) {
    List<Definition> all = parse(history.of(keyGroup));
    for (Definition one : all.subList(0, all.size() - 1)) {
      one.newestSpan = spans(keyGroup, one).stream().max(Long::compare).orElse(Long.MIN_VALUE);
    }
    return all;
  }

  /** Returns the definitions of the current key that may have a window for a timer. */
  List<Definition> endingAt(long time) {
    List<Definition> all = definitions();
    if (all.size() == 1) {
      return all;
    }
    List<Definition> open =
        all.stream()
            .filter(one -> time > one.endsAfter())
            .filter(one -> one.generation == history.number() || one.newestSpan != Long.MIN_VALUE)
            .toList();
    List<Definition> exact = open.stream().filter(one -> one.isEnd(time)).toList();
    // A timer that fits no definition was set on a machine with other rules for a time zone.
    return exact.isEmpty()
        ? open.stream().filter(one -> one.windows.paneIsWindow()).toList()
        : exact;
  }

  /** Drops the spans of the current key group that no window needs. */
  void forgetBefore(long watermark) {
    List<Definition> all = definitions();
    for (int index = 0; index < all.size(); index++) {
      Definition one = all.get(index);
      boolean isCurrent = index == all.size() - 1;
      if (isCurrent || one.newestSpan != Long.MIN_VALUE) {
        long needed = one.firstNeededSpan(watermark);
        for (int side = 0; side < states.size(); side++) {
          if (isCurrent) {
            states.get(side).forgetBefore(needed);
          } else {
            int keyGroup = history.store().keyGroup();
            states.get(side).drop(keyGroup, EarlierSpans.firstSpan(one.generation), needed);
          }
        }
        one.newestSpan = one.newestSpan < needed ? Long.MIN_VALUE : one.newestSpan;
      }
    }
  }
}
