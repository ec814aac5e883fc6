package io.cairn.flink.adapter.state;

import io.cairn.api.bare.RowKey;
import java.io.IOException;
import java.util.Map;
import java.util.function.Function;
import org.apache.flink.api.common.typeutils.TypeSerializer;
import org.apache.flink.api.common.typeutils.base.MapSerializer;
import org.apache.flink.util.FlinkRuntimeException;
import org.jspecify.annotations.Nullable;

/** Implements map state with the behaviour of Flink's heap backend. */
final class CachedMapState<K, N, U, V> extends CachedState<K, N, Map<U, V>, CachedMap<U, V>>
    implements MapViews<K, N, U, V> {

  final TypeSerializer<U> mapKeys;
  final TypeSerializer<V> values;
  final boolean mayChangeUnseen;
  private final RowMapState<K, N, U, V> ofRows;
  private int keySamples;
  private int usualKeyBytes;

  CachedMapState(Parts<K, N, Map<U, V>> parts, Caching caching) {
    super(parts, caching);
    rows.skipReadCache();
    this.mapKeys = ((MapSerializer<U, V>) serializer).getKeySerializer();
    this.values = ((MapSerializer<U, V>) serializer).getValueSerializer();
    this.mayChangeUnseen = isWatched && !values.isImmutableType();
    this.ofRows = new RowMapState<>(parts, null);
  }

  /** Returns the serialized size of a key, or that of a recent one. */
  int keyBytes(U key) {
    if (keySamples++ % SAMPLE_EVERY == 0) {
      out.clear();
      try {
        mapKeys.serialize(key, out);
      } catch (IOException e) {
        throw new FlinkRuntimeException("cannot serialize a key of a map state", e);
      }
      usualKeyBytes = out.length();
    }
    return usualKeyBytes;
  }

  @Override
  CachedMap<U, V> newEntry() {
    return new CachedMap<>(this);
  }

  @Override
  public @Nullable V get(U mapKey) throws IOException {
    Map.Entry<U, V> slot = map().find(mapKey);
    return slot == null ? null : slot.getValue();
  }

  @Override
  public boolean contains(U mapKey) throws IOException {
    return map().find(mapKey) != null;
  }

  @Override
  public void put(U mapKey, @Nullable V value) {
    map().put(mapKey, value);
  }

  @Override
  public void remove(U mapKey) throws IOException {
    map().remove(mapKey);
  }

  @Override
  public boolean isEmpty() {
    return map().isEmpty();
  }

  @Override
  public void clear() {
    entry().clear();
  }

  private CachedMap<U, V> map() {
    CachedMap<U, V> map = entry();
    map.ensureLoaded();
    return map;
  }

  @Override
  public <T extends @Nullable Object> Iterable<T> view(Function<Map.Entry<U, V>, T> part) {
    CachedMap<U, V> map = map();
    return () -> map.iterator(part);
  }

  @Override
  byte @Nullable [] serialized(RowKey row) throws IOException {
    return ofRows.serialized(row);
  }
}
