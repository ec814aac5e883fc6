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
 */
final class WindowOperator<K, T, A, V, R> implements KeyedOperator<K, T, R>, MergingOperator {
  private static final String EARLY = "early";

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
    context.declareWindowLength(
        Duration.ofMillis(windows.sizeMillis()).plusMillis(rules.lateMillis()));
    opened =
        new Opened<>(
            new PaneStore<>(context, paneRules),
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

  /** Emits an early result for each window of the key that has not ended. */
  @Override
  public void onTimer(K key, String timer, long atMillis, Output<R> out) throws Exception {
    Panes<T, A> panes = opened().panes().load();
    long now = opened().timers().nowMillis();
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
    if (windows.isProcessingTime()) {
      keys.forEach(
          PaneStore.LISTS,
          key -> {
            Panes<T, A> panes = opened().panes().load();
            fireAll(key, panes, panes.nextDue(opened().timers().nowMillis()), out);
            panes.save();
          });
    }
  }

  private void emit(K key, long end, Panes<T, A> panes, Output<R> out) throws Exception {
    Pane<A> window = panes.window(end);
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
