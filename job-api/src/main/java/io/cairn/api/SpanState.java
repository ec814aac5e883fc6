package io.cairn.api;

import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/**
 * A map for the current key in each span of time, such as each hour, whose spans are forgotten as a
 * whole: of all keys at once, and without a timer or a deletion for each. What is kept for a time
 * only, such as in {@link Ttl}, is this. Of the task's thread only.
 *
 * @param <M> the map key
 * @param <V> the value
 */
@Internal
public interface SpanState<M, V> {

  /**
   * The value of a map key in a span, or null.
   *
   * @param span any number that grows with time
   */
  @Nullable V get(long span, M mapKey);

  /** Keeps a value, unless the span is forgotten. */
  void put(long span, M mapKey, V value);

  void remove(long span, M mapKey);

  /** Calls {@code action} for each entry of a span, ordered by the bytes of the map key. */
  void forEach(long span, BiConsumer<? super M, ? super V> action);

  /**
   * Forgets all spans before this one, of the current key and of others that are kept beside it:
   * say it only if it holds for every key.
   */
  void forgetBefore(long span);
}
