package io.cairn.flink.adapter.state;

import io.cairn.api.bare.ByteRange;
import io.cairn.api.bare.RowCursor;
import io.cairn.api.bare.RowKey;
import java.io.IOException;
import java.util.Iterator;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import org.apache.flink.api.common.typeutils.TypeSerializer;
import org.apache.flink.api.common.typeutils.base.MapSerializer;
import org.apache.flink.core.memory.DataInputDeserializer;
import org.apache.flink.core.memory.DataOutputSerializer;
import org.apache.flink.queryablestate.client.state.serialization.KvStateSerializer;
import org.apache.flink.util.FlinkRuntimeException;
import org.jspecify.annotations.Nullable;

/**
 * Implements map state with one row for each map entry. A row is a key-value pair in the task's
 * store. The rows of one map have the same prefix, which is Flink's key and namespace.
 */
final class RowMapState<K, N, U, V> extends RowState<K, N, Map<U, V>>
    implements MapViews<K, N, U, V> {

  /**
   * The number of entries that an iterator reads at a time. It is the same as in Flink's RocksDB
   * backend, so changes made during an iteration become visible as they do with that backend.
   */
  private static final int BATCH_ROWS = 128;

  private final TypeSerializer<U> mapKeys;
  private final TypeSerializer<V> values;
  private final @Nullable PackedMaps<K, N, Map<U, V>> packed;
  private final ByteRange found = new ByteRange();

  RowMapState(Parts<K, N, Map<U, V>> parts, @Nullable PackedMaps<K, N, Map<U, V>> packed) {
    super(parts);
    this.mapKeys = ((MapSerializer<U, V>) serializer).getKeySerializer();
    this.values = ((MapSerializer<U, V>) serializer).getValueSerializer();
    this.packed = packed;
  }

  /** Returns the current map's entry in the cache. The table has the rows unless it is whole. */
  private @Nullable PackedMap packedMap() {
    if (packed == null) {
      return null;
    }
    packed.setCurrentNamespace(namespace());
    return packed.entry();
  }

  private @Nullable PackedMap loadedMap() {
    PackedMap map = packedMap();
    if (map != null) {
      map.load();
    }
    return map;
  }

  @Override
  RowState<K, N, Map<U, V>> owner() {
    return packed == null ? this : packed;
  }

  private @Nullable ByteRange stored(U mapKey) throws IOException {
    PackedMap map = packedMap();
    if (map == null || !map.isWhole()) {
      return rows.get(rowOf(mapKey));
    }
    return map.isEmpty() ? null : map.get(rowOf(mapKey), found);
  }

  @Override
  public @Nullable V get(U mapKey) throws IOException {
    ByteRange stored = stored(mapKey);
    return stored == null ? null : deserialize(input(stored));
  }

  @Override
  public boolean contains(U mapKey) throws IOException {
    return stored(mapKey) != null;
  }

  @Override
  public void put(U mapKey, @Nullable V value) throws IOException {
    putRow(packedMap(), rowOf(mapKey), value);
  }

  private void putRow(@Nullable PackedMap map, RowKey row, @Nullable V value) throws IOException {
    out.clear();
    serialize(value, out);
    if (map != null && map.isWhole()) {
      map.put(row, out.getSharedBuffer(), out.length());
    } else {
      putOutput(row);
    }
  }

  @Override
  public void remove(U mapKey) throws IOException {
    removeRow(packedMap(), rowOf(mapKey));
  }

  private void removeRow(@Nullable PackedMap map, RowKey row) {
    if (map != null && map.isWhole()) {
      map.remove(row);
    } else {
      rows.delete(row);
    }
  }

  @Override
  public boolean isEmpty() {
    PackedMap map = loadedMap();
    return (map != null && map.isWhole()) ? map.isEmpty() : !rows.prefixCursor(row(), 1).next();
  }

  @Override
  public void clear() {
    PackedMap map = packedMap();
    if (map == null || !map.isWhole()) {
      for (RowCursor cursor = rows.prefixCursor(row(), BATCH_ROWS); cursor.next(); ) {
        rows.delete(cursor.key());
      }
    }
    if (map != null) {
      map.clear();
    }
  }

  /** Like Flink's RocksDB backend, copies are of the map that is current when iterating begins. */
  @Override
  public Iterable<Map.Entry<U, V>> entries() {
    return packed == null ? () -> new Entries<>(null, row(), e -> e) : view(e -> e);
  }

  @Override
  public <T extends @Nullable Object> Iterable<T> view(Function<Map.Entry<U, V>, T> part) {
    PackedMap map = loadedMap();
    RowKey prefix = map == null ? row().copy() : map.row(new RowKey());
    return () -> new Entries<>(map, prefix, part);
  }

  @Override
  byte @Nullable [] serialized(RowKey row) throws IOException {
    Iterator<Map.Entry<U, V>> entries = new Entries<>(null, row, entry -> entry);
    return entries.hasNext()
        ? KvStateSerializer.serializeMap(() -> entries, mapKeys, values)
        : null;
  }

  private RowKey rowOf(U mapKey) throws IOException {
    var unused = row();
    return keys.withSuffix(mapKey, mapKeys);
  }

  void serialize(@Nullable V value, DataOutputSerializer to) throws IOException {
    to.writeBoolean(value == null);
    if (value != null) {
      values.serialize(value, to);
    }
  }

  @Nullable V deserialize(DataInputDeserializer in) throws IOException {
    V value = in.readBoolean() ? null : values.deserialize(in);
    releaseInput();
    return value;
  }

  /** Iterates over the entries of one map, or over a part of each entry. */
  private final class Entries<T extends @Nullable Object> implements Iterator<T> {
    private final @Nullable PackedMap map;
    private final RowCursor cursor;
    private final Function<Map.Entry<U, V>, T> part;
    private boolean hasMoved;
    private boolean hasRow;
    private @Nullable Entry returned;

    Entries(@Nullable PackedMap map, RowKey prefix, Function<Map.Entry<U, V>, T> part) {
      this.map = map;
      this.cursor =
          map != null && map.isWhole() ? map.cursor() : rows.prefixCursor(prefix, BATCH_ROWS);
      this.part = part;
    }

    @Override
    public boolean hasNext() {
      if (!hasMoved) {
        hasRow = cursor.next();
        hasMoved = true;
      }
      return hasRow;
    }

    /** Returns null after the last entry, as Flink's RocksDB backend does. */
    @Override
    @SuppressWarnings("NullAway")
    public T next() {
      if (!hasNext()) {
        return null;
      }
      hasMoved = false;
      returned = new Entry(map, cursor.key(), cursor.value());
      return part.apply(returned);
    }

    @Override
    public void remove() {
      if (returned == null || returned.isRemoved) {
        throw new IllegalStateException("the iterator has no entry to remove");
      }
      returned.isRemoved = true;
      removeRow(map, returned.row);
    }
  }

  /** An entry whose key and value are deserialized when they are first used. */
  private final class Entry implements Map.Entry<U, V> {
    private final RowKey row = new RowKey();
    private final ByteRange stored = new ByteRange();
    private final @Nullable PackedMap map;
    private @Nullable U mapKey;
    private @Nullable V value;
    private boolean hasValue;
    private boolean isRemoved;

    Entry(@Nullable PackedMap map, RowKey key, ByteRange bytes) {
      this.map = map;
      row.set(key.keyGroup(), key.array(), key.offset(), key.prefixLength(), key.length());
      stored.set(bytes.array(), bytes.offset(), bytes.length());
    }

    @Override
    public U getKey() {
      if (mapKey == null) {
        int prefix = row.prefixLength();
        try {
          mapKey =
              mapKeys.deserialize(input(row.array(), row.offset() + prefix, row.length() - prefix));
        } catch (IOException e) {
          throw new FlinkRuntimeException("cannot deserialize a key of a map state", e);
        }
        releaseInput();
      }
      return mapKey;
    }

    @Override
    public @Nullable V getValue() {
      if (isRemoved) {
        return null;
      }
      if (!hasValue) {
        try {
          value = deserialize(input(stored));
        } catch (IOException e) {
          throw new FlinkRuntimeException("cannot deserialize a value of a map state", e);
        }
        hasValue = true;
      }
      return value;
    }

    @Override
    public @Nullable V setValue(@Nullable V newValue) {
      if (isRemoved) {
        throw new IllegalStateException("the entry has been removed");
      }
      V before = getValue();
      value = newValue;
      try {
        putRow(map, row, newValue);
      } catch (IOException e) {
        throw new FlinkRuntimeException("cannot serialize a value of a map state", e);
      }
      return before;
    }

    @Override
    public boolean equals(Object other) {
      return other instanceof Map.Entry<?, ?> entry
          && Objects.equals(getKey(), entry.getKey())
          && Objects.equals(getValue(), entry.getValue());
    }

    @Override
    public int hashCode() {
      return Objects.hashCode(getKey()) ^ Objects.hashCode(getValue());
    }
  }
}
