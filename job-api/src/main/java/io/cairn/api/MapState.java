package io.cairn.api;

import java.util.function.BiConsumer;
import java.util.function.BiPredicate;
import org.jspecify.annotations.Nullable;

/** A map for the current key. Of the task's thread only. */
public interface MapState<M, V> {

  /** The value of {@code mapKey}, or null. */
  @Nullable V get(M mapKey);

  void put(M mapKey, V value);

  void remove(M mapKey);

  /** Whether the current key has no entry. */
  default boolean isEmpty() {
    boolean[] empty = {true};
    forEach((mapKey, value) -> empty[0] = false);
    return empty[0];
  }

  /** Calls {@code action} for each entry, ordered by the bytes of the map key. */
  void forEach(BiConsumer<M, V> action);

  /**
   * Calls {@code action} for the entries from a map key on, in the same order, until it has enough.
   * That order is the natural one for whole numbers that are not negative; of texts, the shorter
   * ones come first.
   *
   * @param first need not be there
   * @param action returns whether it wants the next entry
   */
  default void forEachFrom(M first, BiPredicate<? super M, ? super V> action) {
    throw new UnsupportedOperationException("this map has no order");
  }

  /** Removes every entry of the current key. */
  void clear();
}
