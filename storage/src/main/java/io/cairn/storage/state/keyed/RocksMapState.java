package io.cairn.storage.state.keyed;

import io.cairn.api.MapState;
import io.cairn.api.Serializer;
import io.cairn.storage.state.database.StateFamily;
import io.cairn.storage.state.rows.CurrentKey;
import io.cairn.storage.state.schema.SerializedForm;
import io.cairn.storage.state.schema.TaggedSerializer;
import java.util.function.BiConsumer;
import java.util.function.BiPredicate;
import org.jspecify.annotations.Nullable;

/**
 * Implements map state with one RocksDB key-value pair, or <i>row</i>, per map entry. The row's key
 * starts with the prefix that {@link CurrentKey} provides for the current record key. The
 * serialized map key follows that prefix.
 */
public final class RocksMapState<K, V> implements MapState<K, V> {

  private static final byte[] NOTHING = new byte[0];

  private final StateFamily family;
  private final CurrentKey currentKey;
  private final Serializer<K> keys;
  private final Serializer<V> values;
  private final SerializedForm form = new SerializedForm();

  public RocksMapState(
      StateFamily family, CurrentKey currentKey, Serializer<K> keys, Serializer<V> values) {
    this.family = family;
    this.currentKey = currentKey;
    this.keys = keys;
    this.values = values;
  }

  @Override
  public @Nullable V get(K key) {
    byte[] row = row(key);
    byte[] stored = family.get(row);
    return stored == null ? null : read(row, stored);
  }

  private V read(byte[] row, byte[] stored) {
    return values instanceof TaggedSerializer<V> tagged
        ? tagged.read(row, stored)
        : SerializedForm.read(stored, 0, values);
  }

  @Override
  public void put(K key, V value) {
    family.put(row(key), form.of(NOTHING, value, values));
  }

  @Override
  public void remove(K key) {
    family.delete(row(key));
  }

  @Override
  public boolean isEmpty() {
    return !family.hasPrefix(currentKey.prefix());
  }

  @Override
  public void forEach(BiConsumer<K, V> visitor) {
    byte[] prefix = currentKey.prefix();
    family.forEachRow(
        prefix,
        (row, value) ->
            visitor.accept(SerializedForm.read(row, prefix.length, keys), read(row, value)));
  }

  @Override
  public void forEachFrom(K first, BiPredicate<? super K, ? super V> action) {
    byte[] prefix = currentKey.prefix();
    family.search(
        row(first),
        prefix,
        (row, value) ->
            action.test(SerializedForm.read(row, prefix.length, keys), read(row, value)));
  }

  @Override
  public void clear() {
    family.deletePrefix(currentKey.prefix());
  }

  private byte[] row(K key) {
    return form.of(currentKey.prefix(), key, keys);
  }
}
