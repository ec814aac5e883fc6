package io.cairn.api;

import io.cairn.api.JoinWindows.Definition;
import io.cairn.api.JoinedStreams.JoinType;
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
 * pane. See {@link Windows}. After a change of the windows, {@link JoinWindows} says which
 * definitions a record and a timer belong to.
 */
final class WindowJoin<K, L, R, O> implements KeyedPair<K, L, R, O> {
  private final JoinedStreams.Plan<L, R, O> plan;
  private final Windows windows;
  private @Nullable Opened<L, R> opened;

  private record Opened<L, R>(
      SpanRecords<L> firsts,
      SpanRecords<R> seconds,
      JoinClock<L, R> clock,
      Timers ends,
      JoinWindows windows) {}

  WindowJoin(JoinedStreams.Plan<L, R, O> plan, Windows windows) {
    this.plan = plan;
    this.windows = windows;
  }

  @Override
  public void open(KeyedContext context) {
    ParameterHistory history = plan.history(context, "window join", windows.parameters());
    checkJoinType(context, history);
    SpanRecords<L> firsts = new SpanRecords<>(context, "first", plan.firsts());
    SpanRecords<R> seconds = new SpanRecords<>(context, "second", plan.seconds());
    Timers ends = context.eventTimers();
    JoinWindows all = new JoinWindows(history, windows, List.of(firsts.state(), seconds.state()));
    context.declareWindowLength(Duration.ofMillis(all.longestMillis()));
    opened = new Opened<>(firsts, seconds, JoinClock.of(context, plan), ends, all);
  }

  private void checkJoinType(KeyedContext context, ParameterHistory history) {
    history.ignore(JoinType.PARAMETER);
    for (String former : history.formerValues(JoinType.PARAMETER)) {
      if (former.equals(JoinType.SEMI.text())) {
        throw history.refusal(
            JoinType.PARAMETER, former, "a semi-join keeps only some records of the second stream");
      }
      String change = history.change(JoinType.PARAMETER, former) + "; it applies to open windows";
      context.report(plan.isSemi() ? CheckFinding.irreversible(change) : CheckFinding.note(change));
    }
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
    long at = state.clock().ofFirst(record);
    long watermark = state.clock().time().lateBefore();
    boolean taken = false;
    for (Definition one : state.windows().definitions()) {
      PaneBounds pane = one.windows().paneOf(at);
      if (one.takes(at, pane, watermark)) {
        taken = true;
        if (state.firsts().add(one.spanToWrite(pane), record)) {
          state.ends().set(nextEnd(one, pane, Math.max(watermark, one.endsAfter())));
        }
      }
    }
    if (taken) {
      forgetOld(state);
    } else {
      state.clock().setFirstAside(record, out);
    }
  }

  @Override
  public void processOther(K key, R record, Output<O> out) throws Exception {
    Opened<L, R> state = opened();
    long at = state.clock().ofSecond(record);
    boolean taken = false;
    for (Definition one : state.windows().definitions()) {
      PaneBounds pane = one.windows().paneOf(at);
      if (one.takes(at, pane, state.clock().time().lateBefore())) {
        taken = true;
        // A semi-join needs only one record of the second stream in each pane.
        if (!plan.isSemi() || state.seconds().isEmpty(one.spanOf(pane))) {
          boolean unused = state.seconds().add(one.spanToWrite(pane), record);
        }
      }
    }
    if (taken) {
      forgetOld(state);
    } else {
      state.clock().setSecondAside(record, out);
    }
  }

  private void forgetOld(Opened<L, R> state) {
    long passed = state.clock().time().passed();
    if (EventClock.isKnown(passed)) {
      state.windows().forgetBefore(passed);
    }
  }

  @Override
  public void onTimer(K key, long atMillis, Output<O> out) throws Exception {
    Opened<L, R> state = opened();
    for (Definition one : state.windows().endingAt(atMillis)) {
      CalendarPeriods calendar = one.windows().calendar();
      if (calendar != null) {
        joinPeriod(state, one.spanEndingNear(calendar, atMillis), atMillis, out);
        continue;
      }
      boolean ended = state.ends().nowMillis() == Long.MAX_VALUE;
      long next = join(one, atMillis, ended, out);
      while (ended && next != Long.MAX_VALUE) {
        next = join(one, next, true, out); // After the end of the input, a timer would not fire.
      }
      if (next != Long.MAX_VALUE) {
        state.ends().set(next);
      }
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
  private long join(Definition of, long end, boolean clears, Output<O> out) throws Exception {
    Opened<L, R> state = opened();
    long paneMillis = of.windows().paneMillis();
    List<L> firsts = new ArrayList<>();
    List<R> seconds = new ArrayList<>();
    long next = Long.MAX_VALUE;
    // After its last window, a definition has only the panes that were far ahead at the change.
    long first = end - of.windows().sizeMillis();
    for (long start = first; start < end; start += paneMillis) {
      if (end > of.lastEnd() && start < of.lastEnd()) {
        continue;
      }
      PaneBounds pane = new PaneBounds(start, start + paneMillis);
      long span = of.spanOf(pane);
      int before = firsts.size();
      state.firsts().forEach(span, firsts::add);
      state.seconds().forEach(span, seconds::add);
      long following = end == of.lastEnd() ? Long.MAX_VALUE : nextEnd(of, pane, end);
      if (firsts.size() > before) {
        next = Math.min(next, following);
      }
      if (clears && following == Long.MAX_VALUE) {
        state.firsts().clear(span);
        state.seconds().clear(span);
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

  private static long nextEnd(Definition of, PaneBounds pane, long after) {
    return of.windows().nextEnd(pane.start(), pane.end(), after);
  }
}
