package io.cairn.api;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Joins the records of each window when it has ended. They are kept by panes, the greatest spans of
 * which every window is made, and a key has a timer for the end of its next window with records of
 * the first stream: the others have no result.
 */
final class WindowJoin<K, L, R, O> implements KeyedPair<K, L, R, O> {
  private final JoinedStreams.Plan<L, R, O> plan;
  private final Windows windows;
  private @Nullable Opened<L, R> opened;

  private record Opened<L, R>(
      SpanRecords<L> firsts, SpanRecords<R> seconds, JoinClock<L, R> clock, Timers ends) {}

  WindowJoin(JoinedStreams.Plan<L, R, O> plan, Windows windows) {
    this.plan = plan;
    this.windows = windows;
  }

  @Override
  public void open(KeyedContext context) {
    context.declareWindowLength(Duration.ofMillis(windows.sizeMillis()));
    opened =
        new Opened<>(
            new SpanRecords<>(context, "first", plan.firsts()),
            new SpanRecords<>(context, "second", plan.seconds()),
            JoinClock.of(context, plan),
            context.eventTimers());
  }

  private Opened<L, R> opened() {
    if (opened == null) {
      throw new IllegalStateException("open was not called");
    }
    return opened;
  }

  @Override
  public void process(K key, L record, Output<O> out) throws Exception {
    Opened<L, R> of = opened();
    PaneBounds pane = windows.paneOf(of.clock().ofFirst(record));
    if (!of.clock().isFirstOver(lastEnd(pane) - 1, record, out)) {
      if (of.firsts().add(spanOf(pane), record)) {
        of.ends().set(nextEnd(pane, of.clock().time().lateBefore()));
      }
      forgetOld(of);
    }
  }

  @Override
  public void processOther(K key, R record, Output<O> out) throws Exception {
    Opened<L, R> of = opened();
    PaneBounds pane = windows.paneOf(of.clock().ofSecond(record));
    if (!of.clock().isSecondOver(lastEnd(pane) - 1, record, out)) {
      if (!plan.once()
          || of.seconds().isEmpty(spanOf(pane))) { // else it is known that there is one
        boolean unused = of.seconds().add(spanOf(pane), record);
      }
      forgetOld(of);
    }
  }

  private void forgetOld(Opened<L, R> of) {
    long passed = of.clock().time().passed();
    if (EventClock.isKnown(passed)) {
      CalendarPeriods calendar = windows.calendar();
      long over =
          calendar != null
              ? calendar.numberEndingNear(passed)
              : spanOf(windows.paneOf(passed - windows.sizeMillis()));
      of.firsts().forgetBefore(over);
      of.seconds().forgetBefore(over);
    }
  }

  @Override
  public void onTimer(K key, long atMillis, Output<O> out) throws Exception {
    Opened<L, R> of = opened();
    CalendarPeriods calendar = windows.calendar();
    if (calendar != null) {
      joinPeriod(of, calendar.numberEndingNear(atMillis), atMillis, out);
      return;
    }
    boolean ended = of.ends().nowMillis() == Long.MAX_VALUE;
    long next = join(of, atMillis, ended, out);
    while (ended && next != Long.MAX_VALUE) {
      next = join(of, next, true, out); // no timer that is set now would fire
    }
    if (next != Long.MAX_VALUE) {
      of.ends().set(next);
    }
  }

  /**
   * Emits what a window has; returns when the next one ends that has some of it.
   *
   * @param clears whether records go with their last window: not by being forgotten, as later
   *     timers of theirs still come
   */
  private long join(Opened<L, R> of, long end, boolean clears, Output<O> out) throws Exception {
    List<L> firsts = new ArrayList<>();
    List<R> seconds = new ArrayList<>();
    long next = Long.MAX_VALUE;
    for (long start = end - windows.sizeMillis(); start < end; start += windows.paneMillis()) {
      PaneBounds pane = new PaneBounds(start, start + windows.paneMillis());
      int before = firsts.size();
      of.firsts().forEach(spanOf(pane), firsts::add);
      of.seconds().forEach(spanOf(pane), seconds::add);
      if (firsts.size() > before) {
        next = Math.min(next, nextEnd(pane, end));
      }
      if (clears && lastEnd(pane) == end) {
        of.firsts().clear(spanOf(pane));
        of.seconds().clear(spanOf(pane));
      }
    }
    emit(firsts, seconds, end, out);
    return next;
  }

  /**
   * Emits the results of a calendar window, and deletes its records of the first stream. If an
   * agent with other rules for the time zone has set the timer, more such records may follow. They
   * then get a timer of their own.
   */
  private void joinPeriod(Opened<L, R> of, long period, long end, Output<O> out) throws Exception {
    List<L> firsts = new ArrayList<>();
    List<R> seconds = new ArrayList<>();
    of.firsts().forEach(period, firsts::add);
    of.seconds().forEach(period, seconds::add);
    of.firsts().clear(period);
    if (of.ends().nowMillis() == Long.MAX_VALUE) {
      of.seconds().clear(period);
    }
    emit(firsts, seconds, end, out);
  }

  private void emit(List<L> firsts, List<R> seconds, long end, Output<O> out) throws Exception {
    opened().clock().timestamp().set(end - 1);
    for (L one : firsts) {
      plan.emit(one, seconds, out);
      if (plan.all() && seconds.isEmpty()) {
        out.emit(plan.result().apply(one, Optional.empty()));
      }
    }
  }

  private long spanOf(PaneBounds pane) {
    CalendarPeriods calendar = windows.calendar();
    return calendar != null
        ? calendar.periodOf(pane.start()).number()
        : Math.floorDiv(pane.start(), windows.paneMillis());
  }

  private long lastEnd(PaneBounds pane) {
    return windows.lastEnd(pane.start(), pane.end());
  }

  private long nextEnd(PaneBounds pane, long after) {
    return windows.nextEnd(pane.start(), pane.end(), after);
  }
}
