package io.cairn.storage.state.keyed;

import io.cairn.api.ListState;
import io.cairn.api.Serializer;
import io.cairn.storage.state.database.StateFamily;
import io.cairn.storage.state.rows.CurrentKey;
import io.cairn.storage.state.schema.SerializedForm;
import io.cairn.storage.state.value.StateAccessException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/**
 * Implements list state with one row per key. A <i>row</i> is a key-value pair in RocksDB. The
 * row's value holds the elements in order, each preceded by its length (4 bytes, big-endian). This
 * layout lets RocksDB append an element with a merge operation, without reading the row.
 */
public final class RocksListState<T> implements ListState<T> {

  private static final byte[] ROOM_FOR_LENGTH = new byte[Integer.BYTES];

  private final StateFamily family;
  private final CurrentKey currentKey;
  private final Serializer<T> serializer;
  private final SerializedForm form = new SerializedForm();

  public RocksListState(StateFamily family, CurrentKey currentKey, Serializer<T> serializer) {
    this.family = family;
    this.currentKey = currentKey;
    this.serializer = serializer;
  }

  @Override
  public List<T> get() {
    byte[] stored = family.get(currentKey.prefix());
    return stored == null ? new ArrayList<>() : read(stored, serializer);
  }

  /**
   * Deserializes the elements of a row.
   *
   * @throws StateAccessException if the row is corrupt
   */
  public static <T> List<T> read(byte[] row, Serializer<T> serializer) {
    List<T> values = new ArrayList<>();
    ByteBuffer rest = ByteBuffer.wrap(row);
    while (rest.hasRemaining()) {
      int length = rest.remaining() < Integer.BYTES ? -1 : rest.getInt();
      if (length < 0 || length > rest.remaining()) {
        throw new StateAccessException(
            "cannot read a list of " + serializer.schema(),
            new IOException(
                "element " + values.size() + " is longer than the row of " + row.length));
      }
      byte[] element = new byte[length];
      rest.get(element);
      values.add(SerializedForm.read(element, 0, serializer));
    }
    return values;
  }

  @Override
  public void add(T value) {
    family.append(currentKey.prefix(), element(value));
  }

  @Override
  public void clear() {
    family.delete(currentKey.prefix());
  }

  private byte[] element(T value) {
    byte[] element = form.of(ROOM_FOR_LENGTH, value, serializer);
    ByteBuffer.wrap(element).putInt(element.length - Integer.BYTES);
    return element;
  }
}
