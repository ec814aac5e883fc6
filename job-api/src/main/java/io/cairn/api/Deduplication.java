package io.cairn.api;

import java.util.Optional;
import java.util.function.LongSupplier;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/** Remembers for each key, by span of time, when a record was passed on. */
final class Deduplication<K, T> implements KeyedOperator<K, T, T> {
  private static final int THE_ONE = 0;

  private final Optional<ToLongFunction<? super T>> at;
  private final boolean eventTime;
  private final long withinMillis;
  private @Nullable Opened opened;

  private record Opened(
      SpanState<Integer, Long> passed, LongSupplier clock, @Nullable EventClock time) {}

  /**
   * By the clock, or by when records happened.
   *
   * @param at empty: the clock's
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
      // What comes this late is still known for what it is.
      passed.forgetBefore(Math.floorDiv(over - 2 * withinMillis, withinMillis));
    }
    long span = Math.floorDiv(now, withinMillis);
    if (isNear(passed.get(span, THE_ONE), now)
        || isNear(passed.get(span - 1, THE_ONE), now)
        || isNear(passed.get(span + 1, THE_ONE), now)) {
      return;
    }
    passed.put(span, THE_ONE, now);
    out.emit(record);
  }

  private boolean isNear(@Nullable Long before, long now) {
    return before != null && Math.abs(now - before) < withinMillis;
  }
}
