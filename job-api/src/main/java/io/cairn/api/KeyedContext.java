package io.cairn.api;

import java.time.Duration;
import java.util.function.LongSupplier;

/**
 * What a keyed operator is told when it opens, and where it declares its state.
 *
 * <p>A state's name is stable over versions of the job: {@code [a-z0-9][a-z0-9_-]{0,63}}, once
 * each.
 */
public interface KeyedContext extends TaskContext {

  /** One value for each key. */
  <V> ValueState<V> value(String name, Serializer<V> serializer);

  /** Does the same with a class instead of its serializer. */
  default <V> ValueState<V> value(String name, Class<V> type) {
    return value(name, Serializers.of(type));
  }

  /** A list that only grows, until it is cleared, for each key. */
  <V> ListState<V> list(String name, Serializer<V> serializer);

  /** Does the same with a class instead of its serializer. */
  default <V> ListState<V> list(String name, Class<V> type) {
    return list(name, Serializers.of(type));
  }

  /** A map for each key, whose entries are read and written one by one. */
  <M, V> MapState<M, V> map(String name, Serializer<M> keySerializer, Serializer<V> serializer);

  /** Does the same with classes instead of their serializers. */
  default <M, V> MapState<M, V> map(String name, Class<M> keyType, Class<V> type) {
    return map(name, Serializers.of(keyType), Serializers.of(type));
  }

  /**
   * One value for each key, for a time after it was written. It costs no timer, and no deletion
   * either.
   */
  default <V> ValueState<V> value(String name, Serializer<V> serializer, Ttl ttl) {
    return new TtlValueState<>(map(name, Serializers.integers(), serializer, ttl));
  }

  /** Does the same with a class instead of its serializer. */
  default <V> ValueState<V> value(String name, Class<V> type, Ttl ttl) {
    return value(name, Serializers.of(type), ttl);
  }

  /** A map for each key, whose entries are there for a time after they were written. */
  default <M, V> MapState<M, V> map(
      String name, Serializer<M> keySerializer, Serializer<V> serializer, Ttl ttl) {
    return new TtlMapState<>(
        spans(name, keySerializer, Serializers.pairOf(Serializers.longs(), serializer)),
        ttl.clock(this),
        ttl.millis());
  }

  /** Does the same with classes instead of their serializers. */
  default <M, V> MapState<M, V> map(String name, Class<M> keyType, Class<V> type, Ttl ttl) {
    return map(name, Serializers.of(keyType), Serializers.of(type), ttl);
  }

  /** Returns the timestamp of the record that is being processed, for built-in operators. */
  @Internal
  default RecordTimestamp recordTimestamp() {
    return new RecordTimestamp();
  }

  /** A map for each key and span of time, to be forgotten span by span. */
  @Internal
  default <M, V> SpanState<M, V> spans(
      String name, Serializer<M> keySerializer, Serializer<V> serializer) {
    throw new UnsupportedOperationException("no spans are kept here, so not " + name + " either");
  }

  /** The time of the stream, which {@link Stream#withWatermarks} gives it. */
  @Internal
  default EventClock eventClock() {
    throw new UnsupportedOperationException("no time is kept here");
  }

  /**
   * Declares that this operator emits one result for each span of event time of up to this length,
   * including any allowed lateness. After a {@link Watermarks#REWIND_ARGUMENT rewind}, its
   * watermark then stays so far ahead that no span which may have been emitted opens again. Call it
   * in {@code open}.
   */
  default void declareWindowLength(Duration length) {}

  /** What time it is for the task, in milliseconds since 1970; in a test, the test says it. */
  default LongSupplier clock() {
    return System::currentTimeMillis;
  }

  /** Timers for each key; they fire in {@link KeyedOperator#onTimer}. */
  Timers timers();

  /**
   * A timer that each key has once, by the clock of the machine; it fires in {@link
   * KeyedOperator#onTimer(Object, String, long, Output)}.
   *
   * @param name as a state's: a new version of the job is called with the names of the old one
   */
  default Timer timer(String name) {
    throw new UnsupportedOperationException("no timers are kept here, so not " + name + " either");
  }

  /**
   * The same by the time of the stream, which {@link Stream#withWatermarks} gives it: the timer
   * fires when no record is to be expected any more that is older. Until all that are due have
   * fired, no further record is processed. When the input ends, time ends: each timer that is set
   * fires, once, and one that is set after that does not.
   *
   * <p>{@link Timer#nowMillis} is that time; a record that is older is late.
   */
  default Timer eventTimer(String name) {
    throw new UnsupportedOperationException("no time is kept here, so no " + name + " either");
  }

  /**
   * As {@link #timers}, by the time of the stream; as {@link #eventTimer} in all else. An operator
   * that has both cannot tell them apart when they fire.
   */
  default Timers eventTimers() {
    throw new UnsupportedOperationException("no time is kept here");
  }

  /**
   * The former name of {@link #value(String, Serializer, Ttl)}.
   *
   * @deprecated use {@link #value(String, Serializer, Ttl)}
   */
  @Deprecated(since = "0.4.0")
  default <V> ValueState<V> value(String name, Serializer<V> serializer, Expiry expiry) {
    return value(name, serializer, expiry.ttl());
  }

  /**
   * The former name of {@link #map(String, Serializer, Serializer, Ttl)}.
   *
   * @deprecated use {@link #map(String, Serializer, Serializer, Ttl)}
   */
  @Deprecated(since = "0.4.0")
  default <M, V> MapState<M, V> map(
      String name, Serializer<M> keySerializer, Serializer<V> serializer, Expiry expiry) {
    return map(name, keySerializer, serializer, expiry.ttl());
  }
}
