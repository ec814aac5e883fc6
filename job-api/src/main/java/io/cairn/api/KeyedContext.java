package io.cairn.api;

import java.time.Duration;
import java.util.function.LongSupplier;

/**
 * The context in which a {@link KeyedOperator} declares its keyed state and its timers. The
 * operator must declare them in {@code open}.
 *
 * <pre>{@code
 * count = context.value("count", Long.class);
 * seen = context.map("seen", String.class, Instant.class, Ttl.of(ofDays(7)));
 * timeout = context.eventTimer("timeout");
 * }</pre>
 *
 * <p>Checkpoints store each state under its name. The name must therefore be unique in the
 * operator, and stay the same in later versions of the job. It matches {@code
 * [a-z0-9][a-z0-9_-]{0,63}}.
 */
public interface KeyedContext extends TaskContext {

  /** Declares a state with one value for each key. */
  <V> ValueState<V> value(String name, Serializer<V> serializer);

  /** Does the same as {@link #value(String, Serializer)} with a class instead of its serializer. */
  default <V> ValueState<V> value(String name, Class<V> type) {
    return value(name, Serializers.of(type));
  }

  /** Declares a state with a list for each key. The list can be appended to and cleared. */
  <V> ListState<V> list(String name, Serializer<V> serializer);

  /** Does the same as {@link #list(String, Serializer)} with a class instead of its serializer. */
  default <V> ListState<V> list(String name, Class<V> type) {
    return list(name, Serializers.of(type));
  }

  /** Declares a state with a map for each key. Its entries are read and written one by one. */
  <M, V> MapState<M, V> map(String name, Serializer<M> keySerializer, Serializer<V> serializer);

  /**
   * Does the same as {@link #map(String, Serializer, Serializer)} with classes instead of their
   * serializers.
   */
  default <M, V> MapState<M, V> map(String name, Class<M> keyType, Class<V> type) {
    return map(name, Serializers.of(keyType), Serializers.of(type));
  }

  /**
   * Declares a state with one value for each key. A value expires when the TTL has passed since its
   * last write. Expired values are dropped in bulk, so there is no timer and no deletion for each
   * value.
   */
  default <V> ValueState<V> value(String name, Serializer<V> serializer, Ttl ttl) {
    return new TtlValueState<>(map(name, Serializers.integers(), serializer, ttl));
  }

  /**
   * Does the same as {@link #value(String, Serializer, Ttl)} with a class instead of its
   * serializer.
   */
  default <V> ValueState<V> value(String name, Class<V> type, Ttl ttl) {
    return value(name, Serializers.of(type), ttl);
  }

  /**
   * Declares a state with a map for each key. Each entry expires when its TTL has passed since it
   * was last written.
   */
  default <M, V> MapState<M, V> map(
      String name, Serializer<M> keySerializer, Serializer<V> serializer, Ttl ttl) {
    return new TtlMapState<>(this, name, keySerializer, serializer, ttl);
  }

  /**
   * Does the same as {@link #map(String, Serializer, Serializer, Ttl)} with classes instead of
   * their serializers.
   */
  default <M, V> MapState<M, V> map(String name, Class<M> keyType, Class<V> type, Ttl ttl) {
    return map(name, Serializers.of(keyType), Serializers.of(type), ttl);
  }

  /** Returns the timestamp of the record that is being processed, for built-in operators. */
  @Internal
  default RecordTimestamp recordTimestamp() {
    return new RecordTimestamp();
  }

  /**
   * Declares a state that divides time into slices, called spans, and holds a map for each key and
   * span. An old span is dropped as a whole.
   */
  @Internal
  default <M, V> SpanState<M, V> spans(
      String name, Serializer<M> keySerializer, Serializer<V> serializer) {
    throw new UnsupportedOperationException("this context does not support span state: " + name);
  }

  /** Returns the store for the parameters under which the task's states are written. */
  @Internal
  default ParameterStore parameters() {
    throw new UnsupportedOperationException("this context stores no parameters");
  }

  /**
   * Returns the operator's watermark. The stream must have {@link Stream#withWatermarks
   * watermarks}.
   */
  @Internal
  default EventClock eventClock() {
    throw new UnsupportedOperationException("this context has no event time");
  }

  /**
   * Declares the window length of an operator that implements its own windows. The length must
   * include any allowed lateness. Call this method in {@code open}.
   *
   * <p>The length matters for a {@link Watermarks#REWIND_ARGUMENT rewind}, which sets back a
   * restored watermark that is far ahead of the wall clock. The rewind leaves this operator's
   * watermark ahead of the clock by the declared length. This prevents a window that was already
   * emitted from opening again.
   */
  default void declareWindowLength(Duration length) {}

  /**
   * Returns the task's processing time, in milliseconds since 1970. In a test, the test controls
   * this clock.
   */
  default LongSupplier clock() {
    return System::currentTimeMillis;
  }

  /**
   * Returns the timers in processing time. They fire in {@link KeyedOperator#onTimer(Object, long,
   * Output)}.
   */
  Timers timers();

  /**
   * Declares a named timer in processing time. Each key has one timer of this name. It fires in
   * {@link KeyedOperator#onTimer(Object, String, long, Output)}.
   *
   * @param name the name, which follows the same rules as the name of a state. Timers that were set
   *     by an older version of the job still fire under their old names.
   */
  default Timer timer(String name) {
    throw new UnsupportedOperationException("this context has no named timers: " + name);
  }

  /**
   * Declares a named timer in event time. Each key has one timer of this name. It fires when the
   * {@link Stream#withWatermarks watermark} reaches its time. All timers that are due fire before
   * the next record is processed. {@link Timer#nowMillis} returns the watermark.
   *
   * <p>When the input ends, each pending timer fires once. A timer that is set after the end of the
   * input does not fire.
   */
  default Timer eventTimer(String name) {
    throw new UnsupportedOperationException("this context has no event time: " + name);
  }

  /**
   * Returns the timers in event time. They behave like an {@link #eventTimer}, except that they
   * have no names and a key may have many. They fire in the same method as those of {@link
   * #timers}, so an operator that uses both kinds cannot tell them apart.
   */
  default Timers eventTimers() {
    throw new UnsupportedOperationException("this context has no event time");
  }
}
