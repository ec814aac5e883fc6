package io.cairn.api;

import java.util.List;

/**
 * Keyed state that holds a list for the current key. Adding an element does not read the list, so
 * it is cheap however long the list is. Declare it with {@link KeyedContext#list}. Only the task's
 * thread may use it.
 */
public interface ListState<V> {

  /**
   * Returns all elements in the order in which they were added, or an empty list if the key has
   * none.
   */
  List<V> get();

  void add(V value);

  void clear();
}
