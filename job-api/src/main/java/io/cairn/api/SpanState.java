package io.cairn.api;

import java.util.function.BiConsumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Keyed state that is divided by time. A <em>span</em> is a numbered slice of time, such as one
 * hour, and the state holds one map for each key and span. An old span is dropped as a whole, for
 * all keys at once. So its entries need no timers and no individual deletions. Joins, deduplication
 * and state with a {@link Ttl} are built on this interface. Only the task's thread may use it.
 *
 * @param <M> the type of the map keys
 * @param <V> the type of the values
 */
@Internal
public interface SpanState<M, V> {

  /**
   * Returns the value of a map key in a span, or null if there is none.
   *
   * @param span the number of the span, which must grow with time
   */
  @Nullable V get(long span, M mapKey);

  /** Stores a value, unless its span has been dropped. */
  void put(long span, M mapKey, V value);

  void remove(long span, M mapKey);

  /** Calls {@code action} for each entry of a span, ordered by the bytes of the map key. */
  void forEach(long span, BiConsumer<? super M, ? super V> action);

  /**
   * Drops all spans before the given one. This also affects other keys than the current one, so
   * call it only if no key needs those spans.
   */
  void forgetBefore(long span);

  /**
   * Exempts the spans before the given one from {@link #forgetBefore}. They were numbered under
   * other parameters, and only {@link #drop} removes them. Call it in {@code open}.
   */
  default void beginAt(long span) {
    throw new UnsupportedOperationException("this state has no earlier spans");
  }

  /** Returns the latest span that had a row when the state was opened, or Long.MIN_VALUE. */
  default long newestSpan() {
    throw new UnsupportedOperationException("this state has no earlier spans");
  }

  /** Returns the spans of a key group that have rows and lie before a span, in ascending order. */
  default long[] spansBefore(int keyGroup, long span) {
    throw new UnsupportedOperationException("this state has no earlier spans");
  }

  /** Tests the values of all keys in a span of a key group, and stops at the first match. */
  default boolean anyMatch(int keyGroup, long span, Predicate<? super V> test) {
    throw new UnsupportedOperationException("this state has no earlier spans");
  }

  /**
   * Deletes the spans of a key group from one number to before another, at the next snapshot. They
   * must not be used again.
   */
  default void drop(int keyGroup, long from, long until) {
    throw new UnsupportedOperationException("this state has no earlier spans");
  }
}
