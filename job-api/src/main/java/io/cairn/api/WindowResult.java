package io.cairn.api;

import org.jspecify.annotations.Nullable;

/**
 * Makes a record of what a window has for a key: often the constructor of one, {@code Views::new}.
 *
 * @param <K> the key
 * @param <V> what was aggregated
 * @param <R> the record
 */
@FunctionalInterface
public interface WindowResult<K, V extends @Nullable Object, R> {
  R of(K key, Window window, V value);
}
