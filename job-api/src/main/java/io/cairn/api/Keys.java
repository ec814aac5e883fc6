package io.cairn.api;

/**
 * Lets a keyed operator visit the keys for which its task has state, at the {@linkplain
 * KeyedOperator#endOfInput end of the input}. Only the task's thread may use it.
 *
 * @param <K> the key type
 */
public interface Keys<K> {

  /**
   * Calls the visitor once for each key of this task that has a value in the named state. The keys
   * are ordered by key group, and then by their bytes. During each call, all keyed state refers to
   * that key.
   *
   * @throws IllegalArgumentException if no state of this name was declared
   */
  void forEach(String stateName, Visitor<K> visitor) throws Exception;

  /** The code that is called for each key. */
  @FunctionalInterface
  interface Visitor<K> {
    void visit(K key) throws Exception;
  }
}
