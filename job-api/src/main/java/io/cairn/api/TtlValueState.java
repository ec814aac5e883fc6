package io.cairn.api;

import org.jspecify.annotations.Nullable;

/**
 * A value state with a {@link Ttl}. It is stored as the only entry of a map state with that TTL.
 */
record TtlValueState<V>(MapState<Integer, V> entries) implements ValueState<V> {
  private static final int ONLY = 0;

  @Override
  public @Nullable V get() {
    return entries.get(ONLY);
  }

  @Override
  public void put(V value) {
    entries.put(ONLY, value);
  }

  @Override
  public void clear() {
    entries.remove(ONLY);
  }
}
