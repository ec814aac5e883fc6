package io.cairn.flink.adapter.state;

import io.cairn.api.bare.RowKey;
import java.io.IOException;
import java.util.Arrays;
import java.util.Map;
import java.util.function.Function;
import org.apache.flink.api.common.typeutils.TypeSerializer;
import org.apache.flink.api.common.typeutils.base.MapSerializer;
import org.apache.flink.api.java.tuple.Tuple2;
import org.apache.flink.api.java.typeutils.runtime.TupleSerializerBase;
import org.apache.flink.util.FlinkRuntimeException;
import org.jspecify.annotations.Nullable;

/** Implements map state with the behaviour of Flink's heap backend. */
final class CachedMapState<K, N, U, V> extends CachedState<K, N, Map<U, V>, CachedMap<U, V>>
    implements MapViews<K, N, U, V> {

  final TypeSerializer<U> mapKeys;
  final boolean mayChangeUnseen;
  final Sizes sizes;
  final RowMapState<K, N, U, V> ofRows;

  /** Whether a map lacks a key if no row has the key's bytes. */
  final boolean hasPlainKeys;

  CachedMapState(Parts<K, N, Map<U, V>> parts, ObjectCache cache) {
    super(parts, cache);
    rows.skipReadCache();
    this.mapKeys = ((MapSerializer<U, V>) serializer).getKeySerializer();
    TypeSerializer<V> values = ((MapSerializer<U, V>) serializer).getValueSerializer();
    this.hasPlainKeys = isPlain(mapKeys);
    this.mayChangeUnseen = !values.isImmutableType();
    this.ofRows = new RowMapState<>(parts);
    this.sizes = new Sizes(this, in -> Tuple2.of(mapKeys.deserialize(in), ofRows.deserialize(in)));
  }

  /** Returns whether equal objects are known to have equal bytes. */
  private static boolean isPlain(TypeSerializer<?> type) {
    if (type instanceof TupleSerializerBase<?> tuple) {
      return tuple.getTupleClass().getPackage() == Tuple2.class.getPackage()
          && Arrays.stream(tuple.getFieldSerializers()).allMatch(CachedMapState::isPlain);
    }
    return type.isImmutableType()
        && type.getClass().getPackage() == MapSerializer.class.getPackage();
  }

  byte[] rowOf(byte[] prefix, U mapKey) throws IOException {
    out.clear();
    out.write(prefix);
    mapKeys.serialize(mapKey, out);
    return out.getCopyOfBuffer();
  }

  /** Returns the row that a key would have, or null if no row can have it. */
  byte @Nullable [] possibleRow(byte[] prefix, U mapKey) {
    try {
      return rowOf(prefix, mapKey);
    } catch (IOException | RuntimeException unserializable) {
      return null; // Flink's heap backend can be asked for any key, such as null.
    }
  }

  U keyOf(byte[] prefix, byte[] row) {
    try {
      return mapKeys.deserialize(input(row, prefix.length, row.length - prefix.length));
    } catch (IOException e) {
      throw failed(e);
    }
  }

  static FlinkRuntimeException failed(IOException cause) {
    return new FlinkRuntimeException("cannot read or write an entry of a map state", cause);
  }

  @Override
  CachedMap<U, V> newEntry() {
    return new CachedMap<>(this, !rows.mayHavePrefix(missingRow()));
  }

  @Override
  public @Nullable V get(U mapKey) {
    Map.Entry<U, V> slot = entry().find(mapKey);
    return slot == null ? null : slot.getValue();
  }

  @Override
  public boolean contains(U mapKey) {
    return entry().find(mapKey) != null;
  }

  @Override
  public void put(U mapKey, @Nullable V value) {
    entry().put(mapKey, value);
  }

  @Override
  public void remove(U mapKey) {
    entry().remove(mapKey);
  }

  @Override
  public boolean isEmpty() {
    return entry().isEmpty();
  }

  @Override
  public void clear() {
    entry().clear();
  }

  @Override
  public <T extends @Nullable Object> Iterable<T> view(Function<Map.Entry<U, V>, T> part) {
    return entry().view(part);
  }

  @Override
  byte @Nullable [] serialized(RowKey row) throws IOException {
    return ofRows.serialized(row);
  }
}
