package io.cairn.api;

import java.util.function.BiConsumer;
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
}
