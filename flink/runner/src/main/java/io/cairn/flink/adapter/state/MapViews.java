package io.cairn.flink.adapter.state;

import java.io.IOException;
import java.util.Iterator;
import java.util.Map;
import java.util.function.Function;
import org.apache.flink.runtime.state.internal.InternalMapState;
import org.jspecify.annotations.Nullable;

/** The methods of map state that follow from a few others. */
interface MapViews<K, N, U, V> extends InternalMapState<K, N, U, V> {

  /** Returns a part of each entry of the map of the current key and namespace. */
  <T extends @Nullable Object> Iterable<T> view(Function<Map.Entry<U, V>, T> part);

  @Override
  void put(U mapKey, @Nullable V value) throws IOException;

  @Override
  default void putAll(@Nullable Map<U, V> entries) throws IOException {
    if (entries != null) {
      for (Map.Entry<U, V> entry : entries.entrySet()) {
        put(entry.getKey(), entry.getValue());
      }
    }
  }

  @Override
  default Iterator<Map.Entry<U, V>> iterator() {
    return entries().iterator();
  }

  @Override
  default Iterable<Map.Entry<U, V>> entries() {
    return view(entry -> entry);
  }

  @Override
  default Iterable<U> keys() {
    return view(Map.Entry::getKey);
  }

  @Override
  default Iterable<@Nullable V> values() {
    return this.<@Nullable V>view(Map.Entry::getValue);
  }
}
