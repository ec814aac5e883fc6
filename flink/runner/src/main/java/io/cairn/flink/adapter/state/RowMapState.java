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

  RowMapState(Parts<K, N, Map<U, V>> parts) {
    super(parts);
    this.mapKeys = ((MapSerializer<U, V>) serializer).getKeySerializer();
    this.values = ((MapSerializer<U, V>) serializer).getValueSerializer();
  }

  @Override
  public @Nullable V get(U mapKey) throws IOException {
    ByteRange stored = rows.get(rowOf(mapKey));
    return stored == null ? null : deserialize(input(stored));
  }

  @Override
  public boolean contains(U mapKey) throws IOException {
    return rows.get(rowOf(mapKey)) != null;
  }

  @Override
  public void put(U mapKey, @Nullable V value) throws IOException {
    putRow(rowOf(mapKey), value);
  }

  private void putRow(RowKey row, @Nullable V value) throws IOException {
    out.clear();
    serialize(value, out);
    putOutput(row);
  }

  @Override
  public void remove(U mapKey) throws IOException {
    rows.delete(rowOf(mapKey));
  }

  @Override
  public boolean isEmpty() {
    return !rows.prefixCursor(row(), 1).next();
  }

  @Override
  public void clear() {

    for (RowCursor cursor = rows.prefixCursor(row(), BATCH_ROWS); cursor.next(); ) {
      rows.delete(cursor.key());
    }
  }

  /** Like Flink's RocksDB backend, copies are of the map that is current when iterating begins. */
  @Override
  public Iterable<Map.Entry<U, V>> entries() {
    return () -> new Entries<>(row(), entry -> entry);
  }

  @Override
  public <T extends @Nullable Object> Iterable<T> view(Function<Map.Entry<U, V>, T> part) {
    RowKey prefix = row().copy();
    return () -> new Entries<>(prefix, part);
  }

  @Override
  byte @Nullable [] serialized(RowKey row) throws IOException {
    Iterator<Map.Entry<U, V>> entries = new Entries<>(row, entry -> entry);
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
    private final RowCursor cursor;
    private final Function<Map.Entry<U, V>, T> part;
    private boolean hasMoved;
    private boolean hasRow;
    private @Nullable Entry returned;

    Entries(RowKey prefix, Function<Map.Entry<U, V>, T> part) {
      this.cursor = rows.prefixCursor(prefix, BATCH_ROWS);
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
      returned = new Entry(cursor.key(), cursor.value());
      return part.apply(returned);
    }

    @Override
    public void remove() {
      if (returned == null || returned.isRemoved) {
        throw new IllegalStateException("the iterator has no entry to remove");
      }
      returned.isRemoved = true;
      rows.delete(returned.row);
    }
  }

  /** An entry whose key and value are deserialized when they are first used. */
  private final class Entry implements Map.Entry<U, V> {
    private final RowKey row = new RowKey();
    private final ByteRange stored = new ByteRange();

    private @Nullable U mapKey;
    private @Nullable V value;
    private boolean hasValue;
    private boolean isRemoved;

    Entry(RowKey key, ByteRange bytes) {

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
        putRow(row, newValue);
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
