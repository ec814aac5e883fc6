package io.cairn.api;

import java.util.function.BiConsumer;
import java.util.function.BiPredicate;
import org.jspecify.annotations.Nullable;

/**
 * Keyed state that holds a map for the current key. Its entries are read and written one by one, so
 * the map may be larger than the memory. Declare it with {@link KeyedContext#map}. Only the task's
 * thread may use it.
 */
public interface MapState<M, V> {

  /** Returns the value of a map key, or null if there is none. */
  @Nullable V get(M mapKey);

  void put(M mapKey, V value);

  void remove(M mapKey);

  /** Returns whether the current key has no entries. */
  default boolean isEmpty() {
    boolean[] empty = {true};
    forEach((mapKey, value) -> empty[0] = false);
    return empty[0];
  }

  /** Calls {@code action} for each entry, ordered by the bytes of the map key. */
  void forEach(BiConsumer<M, V> action);

  /**
   * Calls {@code action} for the entries from a map key on, ordered by the bytes of the map key.
   * For whole numbers that are not negative, that is their natural order. Shorter strings come
   * before longer ones.
   *
   * @param first the map key to start from, which need not be in the map
   * @param action returns true to continue with the next entry, and false to stop
   */
  default void forEachFrom(M first, BiPredicate<? super M, ? super V> action) {
    throw new UnsupportedOperationException("this map has no order");
  }

  /** Removes every entry of the current key. */
  void clear();
}
