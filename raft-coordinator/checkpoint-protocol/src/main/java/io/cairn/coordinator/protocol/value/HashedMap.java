package io.cairn.coordinator.protocol.value;

import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.pcollections.TreePMap;

/**
 * A sorted persistent map that keeps the sum of its values' hashes, so that the hash of a large map
 * can be updated without visiting all entries. Persistent means that a changed copy shares most of
 * its structure with the original. Keys are not hashed separately, so each value's hash must
 * include its key. This class is immutable, and a change takes O(log n).
 *
 * @param sum the sum of the values' hashes
 * @param sumWithoutTexts the same sum, with the {@linkplain HashedWithTexts texts} left out
 * @param <K> the type of keys, with a total order that agrees with equals
 * @param <V> the type of values
 */
public record HashedMap<K extends Comparable<? super K>, V extends Hashed>(
    TreePMap<K, V> entries, long sum, long sumWithoutTexts) {

  /** Returns the empty map. */
  public static <K extends Comparable<? super K>, V extends Hashed> HashedMap<K, V> empty() {
    return new HashedMap<>(TreePMap.<K, V>empty(), 0, 0);
  }

  /** Returns the value of the key, or null if there is none. */
  public @Nullable V get(K key) {
    return entries.get(key);
  }

  /** Returns a copy with the key set to the value. */
  public HashedMap<K, V> plus(K key, V value) {
    V old = entries.get(key);
    if (old == value) {
      return this;
    }
    HashedMap<K, V> without = old == null ? this : counting(entries, old, -1);
    return without.counting(entries.plus(key, value), value, 1);
  }

  /**
   * Returns a map with these entries, and with the value's hashes added to or taken off the sums.
   */
  private HashedMap<K, V> counting(TreePMap<K, V> now, V value, int sign) {
    long hash = value.stateHash();
    long withoutTexts =
        value instanceof HashedWithTexts worded && worded.mayHaveTexts()
            ? worded.hash(false)
            : hash;
    return new HashedMap<>(now, sum + sign * hash, sumWithoutTexts + sign * withoutTexts);
  }

  /** Returns the sum of the values' hashes, with or without their texts. */
  public long sum(boolean withTexts) {
    return withTexts ? sum : sumWithoutTexts;
  }

  /**
   * Returns a copy with the key set to the value. If the copy would have more than {@code most}
   * entries, the entry with the smallest key is dropped.
   */
  public HashedMap<K, V> plus(K key, V value, int most) {
    HashedMap<K, V> grown = plus(key, value);
    return grown.size() > most ? grown.minus(grown.entries.firstKey()) : grown;
  }

  /** Returns a copy without the key. */
  public HashedMap<K, V> minus(K key) {
    V old = entries.get(key);
    return old == null ? this : counting(entries.minus(key), old, -1);
  }

  /** Returns the number of entries. */
  public int size() {
    return entries.size();
  }

  /** Returns whether the key is present. */
  public boolean contains(K key) {
    return entries.containsKey(key);
  }

  /** Returns the values in the order of their keys. */
  public Iterable<V> values() {
    return entries.values();
  }

  /** Returns the values in the reverse order of their keys. */
  public Iterable<V> descendingValues() {
    return entries.descendingMap().values();
  }

  /** Returns the entries in the order of their keys. */
  public Iterable<Map.Entry<K, V>> inOrder() {
    return entries.entrySet();
  }
}
