package io.cairn.api;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The operator behind the window join of {@link KeyedStream}. It stores the records of both
 * streams, and joins the records of a window when that window ends. Only records of the first
 * stream set timers, because a window without such records has no result.
 *
 * <p>The records are stored by <em>pane</em>, which is a slice of time. A sliding window consists
 * of several panes, which it shares with the windows that overlap it. Any other window is a single
 * pane. See {@link Windows}.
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
    Opened<L, R> state = opened();
    PaneBounds pane = windows.paneOf(state.clock().ofFirst(record));
    if (!state.clock().isFirstLate(lastEnd(pane) - 1, record, out)) {
      if (state.firsts().add(spanOf(pane), record)) {
        state.ends().set(nextEnd(pane, state.clock().time().lateBefore()));
      }
      forgetOld(state);
    }
  }

  @Override
  public void processOther(K key, R record, Output<O> out) throws Exception {
    Opened<L, R> state = opened();
    PaneBounds pane = windows.paneOf(state.clock().ofSecond(record));
    if (!state.clock().isSecondLate(lastEnd(pane) - 1, record, out)) {
      if (!plan.isSemi()
          // A semi-join needs only one record of the second stream in each pane.
          || state.seconds().isEmpty(spanOf(pane))) {
        boolean unused = state.seconds().add(spanOf(pane), record);
      }
      forgetOld(state);
    }
  }

  private void forgetOld(Opened<L, R> state) {
    long passed = state.clock().time().passed();
    if (EventClock.isKnown(passed)) {
      CalendarPeriods calendar = windows.calendar();
      long over =
          calendar != null
              ? calendar.numberEndingNear(passed)
              : spanOf(windows.paneOf(passed - windows.sizeMillis()));
      state.firsts().forgetBefore(over);
      state.seconds().forgetBefore(over);
    }
  }

  @Override
  public void onTimer(K key, long atMillis, Output<O> out) throws Exception {
    Opened<L, R> state = opened();
    CalendarPeriods calendar = windows.calendar();
    if (calendar != null) {
      joinPeriod(state, calendar.numberEndingNear(atMillis), atMillis, out);
      return;
    }
    boolean ended = state.ends().nowMillis() == Long.MAX_VALUE;
    long next = join(state, atMillis, ended, out);
    while (ended && next != Long.MAX_VALUE) {
      next =
          join(state, next, true, out); // After the end of the input, a new timer would not fire.
    }
    if (next != Long.MAX_VALUE) {
      state.ends().set(next);
    }
  }

  /**
   * Emits the results of a tumbling or sliding window.
   *
   * @param clears whether to delete the panes that belong to no later window. This is needed at the
   *     end of the input, when windows are emitted before their timers fire. Those timers would
   *     otherwise emit the same windows again.
   * @return the end of the next window that shares a record of the first stream with this window,
   *     or {@link Long#MAX_VALUE} if there is none
   */
  private long join(Opened<L, R> state, long end, boolean clears, Output<O> out) throws Exception {
    List<L> firsts = new ArrayList<>();
    List<R> seconds = new ArrayList<>();
    long next = Long.MAX_VALUE;
    for (long start = end - windows.sizeMillis(); start < end; start += windows.paneMillis()) {
      PaneBounds pane = new PaneBounds(start, start + windows.paneMillis());
      int before = firsts.size();
      state.firsts().forEach(spanOf(pane), firsts::add);
      state.seconds().forEach(spanOf(pane), seconds::add);
      if (firsts.size() > before) {
        next = Math.min(next, nextEnd(pane, end));
      }
      if (clears && lastEnd(pane) == end) {
        state.firsts().clear(spanOf(pane));
        state.seconds().clear(spanOf(pane));
      }
    }
    emit(firsts, seconds, end, out);
    return next;
  }

  /**
   * Emits the results of a calendar window, and then deletes the first stream's records for that
   * window. The window's timer may fire early if it was set on a machine with different time zone
   * rules. More records may then arrive for this window, and they set a new timer.
   */
  private void joinPeriod(Opened<L, R> state, long period, long end, Output<O> out)
      throws Exception {
    List<L> firsts = new ArrayList<>();
    List<R> seconds = new ArrayList<>();
    state.firsts().forEach(period, firsts::add);
    state.seconds().forEach(period, seconds::add);
    state.firsts().clear(period);
    if (state.ends().nowMillis() == Long.MAX_VALUE) {
      state.seconds().clear(period);
    }
    emit(firsts, seconds, end, out);
  }

  private void emit(List<L> firsts, List<R> seconds, long end, Output<O> out) throws Exception {
    opened().clock().timestamp().set(end - 1);
    for (L one : firsts) {
      plan.emit(one, seconds, out);
      if (plan.isOuter() && seconds.isEmpty()) {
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
