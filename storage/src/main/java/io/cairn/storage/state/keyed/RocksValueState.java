package io.cairn.storage.state.keyed;

import io.cairn.api.Serializer;
import io.cairn.api.ValueState;
import io.cairn.storage.state.database.StateFamily;
import io.cairn.storage.state.rows.CurrentKey;
import io.cairn.storage.state.schema.SerializedForm;
import org.jspecify.annotations.Nullable;

/**
 * Implements value state with one RocksDB key-value pair per record key. The RocksDB key is the
 * encoded record key, as returned by {@link CurrentKey#prefix()}.
 */
public final class RocksValueState<T> implements ValueState<T> {

  private static final byte[] NOTHING = new byte[0];

  private final StateFamily family;
  private final CurrentKey currentKey;
  private final Serializer<T> serializer;
  private final SerializedForm form = new SerializedForm();

  public RocksValueState(StateFamily family, CurrentKey currentKey, Serializer<T> serializer) {
    this.family = family;
    this.currentKey = currentKey;
    this.serializer = serializer;
  }

  @Override
  public @Nullable T get() {
    byte[] stored = family.get(currentKey.prefix());
    return stored == null ? null : SerializedForm.read(stored, 0, serializer);
  }

  @Override
  public void put(T value) {
    family.put(currentKey.prefix(), form.of(NOTHING, value, serializer));
  }

  @Override
  public void clear() {
    family.delete(currentKey.prefix());
  }
}
