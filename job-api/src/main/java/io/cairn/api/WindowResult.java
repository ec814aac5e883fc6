package io.cairn.api;

import org.jspecify.annotations.Nullable;

/**
 * Makes the output record from the key, the window and the result of the aggregate. Often this is a
 * constructor, such as {@code Views::new}.
 *
 * @param <K> the key type
 * @param <V> the result type of the aggregate
 * @param <R> the output type
 */
@FunctionalInterface
public interface WindowResult<K, V extends @Nullable Object, R> {
  R of(K key, Window window, V value);
}
