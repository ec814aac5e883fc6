package io.cairn.api;

import java.util.Optional;
import java.util.function.LongSupplier;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/**
 * The operator behind {@link KeyedStream#deduplicate}. For each key, it stores the times of the
 * records that it has emitted.
 *
 * <p>These times are kept in a {@link SpanState}, which divides time into equal slices called
 * <em>spans</em>. Here each span is as long as the deduplication interval. An old span is dropped
 * as a whole, so no timers are needed to remove old entries.
 */
final class Deduplication<K, T> implements KeyedOperator<K, T, T> {
  private static final int ONLY_ENTRY = 0;

  private final Optional<ToLongFunction<? super T>> at;
  private final boolean eventTime;
  private final long withinMillis;
  private @Nullable Opened opened;

  private record Opened(
      SpanState<Integer, Long> passed, LongSupplier clock, @Nullable EventClock time) {}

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
    opened =
        new Opened(
            context.spans("passed", Serializers.integers(), Serializers.longs()),
            eventTime ? context.recordTimestamp()::get : context.clock(),
            eventTime ? context.eventClock() : null);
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
      // Keep two intervals, so that a duplicate that is late by up to one interval is still
      // recognized.
      passed.forgetBefore(Math.floorDiv(over - 2 * withinMillis, withinMillis));
    }
    long span = Math.floorDiv(now, withinMillis);
    if (isNear(passed.get(span, ONLY_ENTRY), now)
        || isNear(passed.get(span - 1, ONLY_ENTRY), now)
        || isNear(passed.get(span + 1, ONLY_ENTRY), now)) {
      return;
    }
    passed.put(span, ONLY_ENTRY, now);
    out.emit(record);
  }

  private boolean isNear(@Nullable Long before, long now) {
    return before != null && Math.abs(now - before) < withinMillis;
  }
}
