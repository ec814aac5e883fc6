package io.cairn.api;

import org.jspecify.annotations.Nullable;

/**
 * Keyed state that holds one value for the current key. Declare it with {@link KeyedContext#value}.
 * A value that was read is a copy, so call {@link #put} after changing it. Only the task's thread
 * may use this state.
 */
public interface ValueState<V> {

  /** Returns the value, or null if the key has none. */
  @Nullable V get();

  /** Returns the value, or {@code otherwise} if the key has none. */
  default V getOr(V otherwise) {
    V value = get();
    return value == null ? otherwise : value;
  }

  void put(V value);

  void clear();
}
