package io.cairn.api;

import io.cairn.api.ParameterStore.Generation;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.LongSupplier;
import java.util.function.ToLongFunction;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/**
 * The operator behind {@link KeyedStream#deduplicate}. For each key, it stores the times of the
 * records that it has emitted.
 *
 * <p>These times are kept in a {@link SpanState}, which divides time into equal slices called
 * <em>spans</em>. Here each span is as long as the deduplication interval. An old span is dropped
 * as a whole, so no timers are needed to remove old entries. After a change of the interval, the
 * times in {@link EarlierSpans} count too.
 */
final class Deduplication<K, T> implements KeyedOperator<K, T, T> {
  private static final int ONLY_ENTRY = 0;
  private static final String STATE = "passed";
  private static final String WITHIN = "deduplication time";

  private final Optional<ToLongFunction<? super T>> at;
  private final boolean eventTime;
  private final long withinMillis;
  private @Nullable Opened opened;

  private record Opened(
      SpanState<Integer, Long> passed,
      long base,
      @Nullable EarlierSpans<Long> earlier,
      LongSupplier clock,
      @Nullable EventClock time) {}

  /**
   * Makes an operator that works in event time or in processing time.
   *
   * @param at the function that gets the timestamp from a record. Without such a function, the
   *     operator uses the timestamp that the record inherited from upstream, or else the processing
   *     time.
   */
  Deduplication(boolean eventTime, Optional<ToLongFunction<? super T>> at, long withinMillis) {
    this.eventTime = eventTime;
    this.at = at;
    this.withinMillis = withinMillis;
  }

  @Override
  public void open(KeyedContext context) {
    var history =
        new ParameterHistory(
            context,
            new ParameterHistory.Subject(STATE, false),
            context.parameters().schemas().containsKey(STATE),
            ParameterHistory.values(
                WITHIN,
                Millis.text(withinMillis),
                ParameterHistory.TIME,
                ParameterHistory.timeDomain(eventTime)));
    history.requireSameTimeDomain();
    SpanState<Integer, Long> passed =
        context.spans(STATE, Serializers.integers(), Serializers.longs());
    history.reportIfUnknown(
        "deduplication time and time domain",
        "the declared time applies to the stored keys, but the domain must be the same");
    EarlierSpans.assumeChanged(history, passed.newestSpan());
    history.record(
        "it applies to the keys that are still remembered", List.of(Deduplication::horizon));
    var entries =
        new EarlierSpans.Entries<Long>(
            LongStream::of, Deduplication::horizon, () -> Long.MAX_VALUE);
    opened =
        new Opened(
            passed,
            EarlierSpans.base(history.number()),
            EarlierSpans.of(passed, history, entries),
            eventTime ? context.recordTimestamp()::get : context.clock(),
            eventTime ? context.eventClock() : null);
  }

  private static long horizon(Generation ended) {
    long within = Millis.parse(Objects.requireNonNull(ended.values().get(WITHIN)));
    return EventClock.isKnown(ended.endedMillis())
        ? firstSpan(ended.endedMillis(), within) * within
        : Long.MIN_VALUE;
  }

  /**
   * Returns the first span that is kept. Two intervals are kept, so that a duplicate that is late
   * by up to one interval is still recognized.
   */
  private static long firstSpan(long now, long withinMillis) {
    return Math.floorDiv(now, withinMillis) - 2;
  }

  @Override
  public void process(K key, T record, Output<T> out) throws Exception {
    if (opened == null) {
      throw new IllegalStateException("open was not called");
    }
    SpanState<Integer, Long> passed = opened.passed();
    long now = at.isPresent() ? at.get().applyAsLong(record) : opened.clock().getAsLong();
    long over = opened.time() == null ? now : opened.time().passed();
    if (EventClock.isKnown(over)) {
      passed.forgetBefore(opened.base() + firstSpan(over, withinMillis));
    }
    if (opened.earlier() != null && isNearEarlier(passed, opened.earlier(), now, over)) {
      return;
    }
    long span = opened.base() + Math.floorDiv(now, withinMillis);
    if (isNear(passed.get(span, ONLY_ENTRY), now)
        || isNear(passed.get(span - 1, ONLY_ENTRY), now)
        || isNear(passed.get(span + 1, ONLY_ENTRY), now)) {
      return;
    }
    passed.put(span, ONLY_ENTRY, now);
    out.emit(record);
  }

  private boolean isNearEarlier(
      SpanState<Integer, Long> passed, EarlierSpans<Long> earlier, long now, long over) {
    long kept =
        EventClock.isKnown(over) ? firstSpan(over, withinMillis) * withinMillis : Long.MIN_VALUE;
    earlier.forgetBefore(kept);
    for (EarlierSpans.Span span :
        earlier.within(Millis.plus(now, -withinMillis), Millis.plus(now, withinMillis))) {
      Long before = passed.get(span.number(), ONLY_ENTRY);
      if (before != null && before >= Math.max(kept, span.horizon()) && isNear(before, now)) {
        return true;
      }
    }
    return false;
  }

  private boolean isNear(@Nullable Long before, long now) {
    return before != null && Math.abs(now - before) < withinMillis;
  }
}
