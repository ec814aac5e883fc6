package io.cairn.flink.adapter.state;

import java.io.IOException;
import org.apache.flink.runtime.state.internal.InternalValueState;
import org.jspecify.annotations.Nullable;

/** Implements value state with the behaviour of Flink's heap backend. */
final class CachedValueState<K, N, V> extends CachedValues<K, N, V>
    implements InternalValueState<K, N, V> {
  private final @Nullable V defaultValue;

  CachedValueState(Parts<K, N, V> parts, Caching caching, @Nullable V defaultValue) {
    super(parts, caching);
    this.defaultValue = defaultValue;
  }

  @Override
  public @Nullable V value() throws IOException {
    V value = object();
    return value != null || defaultValue == null ? value : serializer.copy(defaultValue);
  }

  @Override
  public void update(@Nullable V value) {
    setObject(value);
  }
}
