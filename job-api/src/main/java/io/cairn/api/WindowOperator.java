package io.cairn.api;

import java.time.Duration;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The operator behind {@link WindowedStream#aggregate}. It aggregates the records of each key in
 * panes. A <em>pane</em> is a slice of time with the accumulator of its records, and a window
 * consists of one or more panes. When a window ends, its panes are merged. {@link PaneStore} holds
 * the panes.
 *
 * <p>Each key has a timer for its next <em>event</em>, which is the end of a window or the removal
 * of a pane. When a record extends a session window, the timer is not moved. It then fires too
 * early, finds nothing to do, and is set again.
 *
 * <p>While windows of an earlier definition may be open, {@link ChangingWindows} takes the place of
 * the panes.
 */
final class WindowOperator<K, T, A, V, R> implements KeyedOperator<K, T, R>, MergingOperator {
  private static final String EARLY = "early";
  private static final String NAMED_TIMERS = "cairn.timers.clock.named";

  private final WindowedStream.Rules<T> rules;
  private final Windows windows;
  private final PaneRules<T, A> paneRules;
  private final Aggregate<? super T, A, V> aggregate;
  private final WindowResult<K, V, R> result;
  private @Nullable Opened<T, A> opened;

  /**
   * The state and the timers that {@link #open} declares.
   *
   * @param timers the window timers. Each key with panes has a timer that fires no later than the
   *     key's next event.
   * @param early the timer for early results, or null if the job has not asked for them
   */
  private record Opened<T, A>(
      PaneStore<T, A> panes,
      WindowHistory<T, A> history,
      Timers timers,
      @Nullable Timer early,
      LateRecords late,
      RecordTimestamp timestamp) {}

  WindowOperator(
      WindowedStream.Rules<T> rules,
      Aggregate<? super T, A, V> aggregate,
      WindowResult<K, V, R> result) {
    this.rules = rules;
    this.windows = rules.windows();
    this.paneRules =
        new PaneRules<>(windows, rules.lateMillis(), aggregate, aggregate.serializer());
    this.aggregate = aggregate;
    this.result = result;
  }

  @Override
  public void open(KeyedContext context) {
    WindowHistory<T, A> history = new WindowHistory<>(context, paneRules);
    context.declareWindowLength(Duration.ofMillis(history.longestMillis()));
    if (context.parameters().schemas().containsKey(NAMED_TIMERS)) {
      var unused = context.timers(); // An earlier version may have left timers for early results.
    }
    opened =
        new Opened<>(
            history.current(),
            history,
            windows.isProcessingTime() ? context.timers() : context.eventTimers(),
            rules.earlyMillis() == 0 ? null : context.timer(EARLY),
            new LateRecords(context),
            context.recordTimestamp());
  }

  private Opened<T, A> opened() {
    if (opened == null) {
      throw new IllegalStateException("open was not called");
    }
    return opened;
  }

  @Override
  public void process(K key, T record, Output<R> out) throws Exception {
    Opened<T, A> state = opened();
    long now = state.timers().nowMillis();
    long timestamp = windows.isProcessingTime() ? now : timestampOf(record);
    if (state.history().isChanging()) {
      processWhileChanging(key, record, timestamp, out);
      return;
    }
    Panes<T, A> panes = state.panes().load();
    PaneBounds pane = panes.boundsFor(timestamp);
    if (paneRules.overAt(pane.start(), pane.end()) <= now) {
      state.late().add(record, timestamp, rules.lateTo(), out);
      return;
    }
    if (panes.add(pane, record, now)) {
      state.timers().set(paneRules.nextDue(pane.start(), pane.end(), now));
    }
    panes.save();
    if (rules.lateMillis() > 0 && now >= pane.start()) {
      emitUpdates(key, pane, panes, now, out);
    }
    setEarlyTimer(state);
  }

  private void processWhileChanging(K key, T record, long timestamp, Output<R> out)
      throws Exception {
    Opened<T, A> state = opened();
    long now = state.timers().nowMillis();
    ChangingWindows<T, A> all = state.history().load();
    boolean counts = all.add(record, timestamp, now, state.timers(), results(key, out));
    all.save(now);
    if (counts) {
      setEarlyTimer(state);
    } else {
      state.late().add(record, timestamp, rules.lateTo(), out);
    }
  }

  private void setEarlyTimer(Opened<T, A> state) {
    Timer early = state.early();
    if (early != null && early.atMillis().isEmpty()) {
      early.set(early.nowMillis() + rules.earlyMillis());
    }
  }

  /**
   * Emits an updated result for each window that contains the pane, has already ended, and is still
   * within the allowed lateness.
   */
  private void emitUpdates(K key, PaneBounds pane, Panes<T, A> panes, long now, Output<R> out)
      throws Exception {
    long end = windows.nextEnd(pane.start(), pane.end(), now - rules.lateMillis());
    while (end <= now) {
      emit(key, end, panes, out);
      end = windows.nextEnd(pane.start(), pane.end(), end);
    }
  }

  private long timestampOf(T record) {
    return rules.at().isPresent()
        ? rules.at().get().applyAsLong(record)
        : opened().timestamp().get();
  }

  @Override
  public void onTimer(K key, long atMillis, Output<R> out) throws Exception {
    if (opened().history().isChanging()) {
      fireWhileChanging(key, atMillis, out);
      return;
    }
    Panes<T, A> panes = opened().panes().load();
    if (opened().timers().nowMillis() == Long.MAX_VALUE) {
      fireAll(key, panes, atMillis, out);
    } else {
      fire(key, panes, atMillis, out);
    }
    panes.save();
    if (!panes.isEmpty()) {
      opened().timers().set(panes.nextDue(atMillis));
    }
  }

  private void fireWhileChanging(K key, long atMillis, Output<R> out) throws Exception {
    ChangingWindows<T, A> all = opened().history().load();
    if (opened().timers().nowMillis() == Long.MAX_VALUE) {
      all.fireAll(atMillis, results(key, out));
      return;
    }
    all.fire(atMillis, results(key, out));
    all.save(atMillis);
    long next = all.nextDue(atMillis);
    if (next != Long.MAX_VALUE) {
      opened().timers().set(next);
    }
  }

  /** Emits an early result for each window of the key that has not ended. */
  @Override
  public void onTimer(K key, String timer, long atMillis, Output<R> out) throws Exception {
    long now = opened().timers().nowMillis();
    if (opened().early() == null) {
      return;
    }
    if (opened().history().isChanging()) {
      opened().history().load().emitEarly(now, results(key, out));
      return;
    }
    Panes<T, A> panes = opened().panes().load();
    for (long end = panes.nextEnd(now); end != Long.MAX_VALUE; end = panes.nextEnd(end)) {
      emit(key, end, panes, out);
    }
  }

  /** Emits the window that ends at the given time, if there is one, and removes expired panes. */
  private void fire(K key, Panes<T, A> panes, long time, Output<R> out) throws Exception {
    if (panes.nextEnd(time - 1) == time) {
      emit(key, time, panes, out);
    }
    panes.removeExpired(time);
  }

  /**
   * Handles all remaining events from the given time on. This is needed at the end of the input,
   * when new timers no longer fire.
   */
  private void fireAll(K key, Panes<T, A> panes, long from, Output<R> out) throws Exception {
    for (long time = from; !panes.isEmpty(); time = panes.nextDue(time)) {
      fire(key, panes, time, out);
    }
  }

  /**
   * Closes all open windows if they are processing-time windows. Event-time windows need nothing
   * here, because the final watermark closes them.
   */
  @Override
  public void endOfInput(Keys<K> keys, Output<R> out) throws Exception {
    WindowHistory<T, A> history = opened().history();
    if (windows.isProcessingTime() && history.isChanging()) {
      // The timers up to now have fired, so the next event is at least a millisecond later.
      long from = opened().timers().nowMillis() + 1;
      for (String state : history.states()) {
        keys.forEach(state, key -> history.load().fireAll(from, results(key, out)));
      }
    } else if (windows.isProcessingTime()) {
      keys.forEach(
          opened().panes().name(),
          key -> {
            Panes<T, A> panes = opened().panes().load();
            fireAll(key, panes, panes.nextDue(opened().timers().nowMillis()), out);
            panes.save();
          });
    }
  }

  private void emit(K key, long end, Panes<T, A> panes, Output<R> out) throws Exception {
    emit(key, panes.window(end), out);
  }

  private ChangingWindows.Results<A> results(K key, Output<R> out) {
    return window -> emit(key, window, out);
  }

  private void emit(K key, Pane<A> window, Output<R> out) throws Exception {
    long end = window.end();
    opened().timestamp().set(end - 1);
    out.emit(
        result.of(key, Window.ofMillis(window.start(), end), aggregate.result(window.value())));
  }

  @Override
  public Optional<Aggregate<?, ?, ?>> mergedAggregate() {
    boolean hasSeveralPanes =
        windows.paneIsWindow()
            ? windows.areSessions()
            : windows.paneMillis() < windows.sizeMillis();
    return hasSeveralPanes ? Optional.of(aggregate) : Optional.empty();
  }
}
