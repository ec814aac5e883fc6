package io.cairn.api;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Aggregates by key and window. A key has one row with its panes, in their order, and a timer for
 * whatever comes next: the end of a window, or the moment from which a pane is of no use. A session
 * that goes on leaves the timer where it is: when it fires there is nothing to do, and it is set
 * anew.
 */
final class WindowOperator<K, T, A, V, R> implements KeyedOperator<K, T, R> {
  private static final String PANES = "panes";
  private static final String EARLY = "early";

  private final WindowedStream.Rules<T> rules;
  private final Windows windows;
  private final Aggregate<? super T, A, V> aggregate;
  private final WindowResult<K, V, R> result;
  private @Nullable Opened<A> opened;

  /**
   * What there is once it is open.
   *
   * @param next one is set for each key that has panes, no later than anything is due
   */
  private record Opened<A>(
      ValueState<List<Pane<A>>> panes,
      Timers next,
      @Nullable Timer early,
      LateRecords late,
      RecordTimestamp timestamp) {}

  WindowOperator(
      WindowedStream.Rules<T> rules,
      Aggregate<? super T, A, V> aggregate,
      WindowResult<K, V, R> result) {
    this.rules = rules;
    this.windows = rules.windows();
    this.aggregate = aggregate;
    this.result = result;
  }

  @Override
  public void open(KeyedContext context) {
    context.declareWindowLength(
        Duration.ofMillis(windows.sizeMillis()).plusMillis(rules.lateMillis()));
    opened =
        new Opened<>(
            context.value(PANES, Pane.serializer(aggregate.serializer())),
            windows.isProcessingTime() ? context.timers() : context.eventTimers(),
            rules.earlyMillis() == 0 ? null : context.timer(EARLY),
            new LateRecords(context),
            context.recordTimestamp());
  }

  private Opened<A> opened() {
    if (opened == null) {
      throw new IllegalStateException("open was not called");
    }
    return opened;
  }

  private List<Pane<A>> panes() {
    List<Pane<A>> stored = opened().panes().get();
    return stored == null ? new ArrayList<>(1) : stored;
  }

  @Override
  public void process(K key, T record, Output<R> out) throws Exception {
    Opened<A> of = opened();
    long now = of.next().nowMillis();
    long at = windows.isProcessingTime() ? now : timestampOf(record);
    List<Pane<A>> panes = panes();
    long start = windows.paneStart(at);
    long end = start + windows.paneMillis();
    int place = 0;
    while (place < panes.size() && panes.get(place).end() <= start) {
      place++;
    }
    int behind = place;
    while (behind < panes.size() && panes.get(behind).start() < end) {
      start = Math.min(start, panes.get(behind).start());
      end = Math.max(end, panes.get(behind).end());
      behind++;
    }
    if (overAt(start, end) <= now) {
      of.late().add(record, at, rules.lateTo(), out);
      return;
    }
    A known = place == behind ? aggregate.begin() : panes.get(place).value();
    for (int more = place + 1; more < behind; more++) { // sessions that the record joins
      known = aggregate.merge(known, panes.get(more).value());
    }
    Pane<A> pane = new Pane<>(start, end, aggregate.add(known, record));
    long next = place == behind ? nextOf(pane, now) : Long.MAX_VALUE;
    boolean sooner = next < nextOf(panes, now);
    replace(panes, place, behind, pane);
    of.panes().put(panes);
    if (rules.lateMillis() > 0) {
      tellAgain(key, pane, panes, now, out);
    }
    if (sooner) {
      of.next().set(next);
    }
    if (of.early() != null && of.early().atMillis().isEmpty()) {
      of.early().set(of.early().nowMillis() + rules.earlyMillis());
    }
  }

  private void replace(List<Pane<A>> panes, int from, int to, Pane<A> by) {
    if (from == to) {
      panes.add(from, by);
    } else {
      panes.set(from, by);
      panes.subList(from + 1, to).clear();
    }
  }

  /** The windows that have ended, and take late records, have a new result. */
  private void tellAgain(K key, Pane<A> pane, List<Pane<A>> panes, long now, Output<R> out)
      throws Exception {
    for (long end = windows.nextEnd(pane, pane.start()); end <= now; ) {
      if (end + rules.lateMillis() > now) {
        emit(key, end, panes, out);
      }
      end = windows.nextEnd(pane, end);
    }
  }

  private long timestampOf(T record) {
    return rules.at().isPresent()
        ? rules.at().get().applyAsLong(record)
        : opened().timestamp().get();
  }

  @Override
  public void onTimer(K key, long atMillis, Output<R> out) throws Exception {
    List<Pane<A>> panes = panes();
    if (panes.isEmpty()) {
      return;
    }
    if (opened().next().nowMillis() == Long.MAX_VALUE) {
      end(key, panes, atMillis, out);
    } else if (due(key, panes, atMillis, out)) {
      keep(panes);
    }
    if (!panes.isEmpty()) {
      opened().next().set(nextOf(panes, atMillis));
    }
  }

  @Override
  public void onTimer(K key, String timer, long atMillis, Output<R> out) throws Exception {
    List<Pane<A>> panes = panes();
    long now = opened().next().nowMillis();
    for (long end = endAfter(panes, now); end != Long.MAX_VALUE; end = endAfter(panes, end)) {
      emit(key, end, panes, out);
    }
  }

  /** Does what is due at one moment; whether there are fewer panes then. */
  private boolean due(K key, List<Pane<A>> panes, long at, Output<R> out) throws Exception {
    if (endAfter(panes, at - 1) == at) {
      emit(key, at, panes, out);
    }
    return panes.removeIf(pane -> overAt(pane.start(), pane.end()) <= at);
  }

  /** Time has ended: does all that is due from a moment on. */
  private void end(K key, List<Pane<A>> panes, long from, Output<R> out) throws Exception {
    for (long at = from; !panes.isEmpty(); at = nextOf(panes, at)) {
      var unused = due(key, panes, at, out);
    }
    keep(panes);
  }

  private void keep(List<Pane<A>> panes) {
    if (panes.isEmpty()) {
      opened().panes().clear();
    } else {
      opened().panes().put(panes);
    }
  }

  /** What goes by the clock ends with the input, as time itself does for the others. */
  @Override
  public void endOfInput(Keys<K> keys, Output<R> out) throws Exception {
    if (windows.isProcessingTime()) {
      keys.forEach(
          PANES,
          key -> {
            List<Pane<A>> panes = panes();
            end(key, panes, nextOf(panes, Long.MIN_VALUE), out);
          });
    }
  }

  private void emit(K key, long end, List<Pane<A>> panes, Output<R> out) throws Exception {
    List<Pane<A>> parts = windows.at(end, panes);
    A all = parts.get(0).value();
    if (parts.size() > 1) {
      all = aggregate.begin();
      for (Pane<A> part : parts) {
        all = aggregate.merge(all, part.value());
      }
    }
    opened().timestamp().set(end - 1);
    out.emit(result.of(key, windows.window(end, parts), aggregate.result(all)));
  }

  /** From when on no record of a pane is taken any more. */
  private long overAt(long start, long end) {
    return windows.lastEnd(start, end) + rules.lateMillis();
  }

  private long endAfter(List<Pane<A>> panes, long after) {
    long least = Long.MAX_VALUE;
    for (int i = 0; i < panes.size(); i++) {
      least = Math.min(least, windows.nextEnd(panes.get(i), after));
    }
    return least;
  }

  /** When there is something to do for the pane, after a time. */
  private long nextOf(Pane<A> pane, long after) {
    long end = windows.nextEnd(pane, after);
    return end == Long.MAX_VALUE ? overAt(pane.start(), pane.end()) : end;
  }

  private long nextOf(List<Pane<A>> panes, long after) {
    long least = Long.MAX_VALUE;
    for (int i = 0; i < panes.size(); i++) {
      least = Math.min(least, nextOf(panes.get(i), after));
    }
    return least;
  }
}
