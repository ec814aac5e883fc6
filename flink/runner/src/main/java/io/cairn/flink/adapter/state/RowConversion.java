package io.cairn.flink.adapter.state;

import io.cairn.api.bare.ByteRange;
import io.cairn.api.bare.RowKey;
import io.cairn.flink.adapter.version.ValueMigration;
import java.io.IOException;
import java.util.Arrays;
import org.apache.flink.api.common.typeutils.TypeSerializer;
import org.apache.flink.api.common.typeutils.base.ListSerializer;
import org.apache.flink.api.common.typeutils.base.MapSerializer;
import org.apache.flink.core.memory.DataInputDeserializer;
import org.apache.flink.core.memory.DataOutputSerializer;
import org.apache.flink.runtime.state.ttl.TtlTimeProvider;
import org.apache.flink.util.StateMigrationException;

/**
 * Converts the rows of a state from one serializer to another, one row at a time. A row is an entry
 * of the task's key-value store.
 */
final class RowConversion {
  private final String state;
  private final StateFormat.Layout layout;
  private final TypeSerializer<?> from;
  private final TypeSerializer<?> to;
  private final ValueMigration elements;
  private final TtlTimeProvider clock;
  private final DataInputDeserializer in = new DataInputDeserializer();
  private final DataOutputSerializer out = new DataOutputSerializer(RowState.USUAL_BYTES);
  private final DataOutputSerializer mapKey = new DataOutputSerializer(RowState.USUAL_BYTES);
  private final RowKey key = new RowKey();
  private boolean moved;
  private final ByteRange value = new ByteRange();

  /** Creates a conversion between two serializers of the whole state, such as two of lists. */
  RowConversion(
      String state,
      StateFormat.Layout layout,
      TypeSerializer<?> from,
      TypeSerializer<?> to,
      TtlTimeProvider clock) {
    this.state = state;
    this.layout = layout;
    this.from = from;
    this.to = to;
    this.elements = new ValueMigration(elementsOf(from), elementsOf(to));
    this.clock = clock;
  }

  private TypeSerializer<?> elementsOf(TypeSerializer<?> serializer) {
    return switch (layout) {
      case LIST -> ((ListSerializer<?>) serializer).getElementSerializer();
      case MAP -> ((MapSerializer<?, ?>) serializer).getValueSerializer();
      case VALUE, QUEUE -> serializer;
    };
  }

  /** Converts a row. The result is valid until the next call. */
  void convert(RowKey row, ByteRange stored) throws StateMigrationException {
    convert(row, stored, Integer.MAX_VALUE);
  }

  /** Converts a row, but stops in a list after about this many bytes. See {@link #convertMore}. */
  void convert(RowKey row, ByteRange stored, int listBytes) throws StateMigrationException {
    key.set(row.keyGroup(), row.array(), row.offset(), row.prefixLength(), row.length());
    try {
      moved =
          layout == StateFormat.Layout.MAP
              ? convertMapKey(row)
              : layout == StateFormat.Layout.QUEUE;
      out.clear();
      in.setBuffer(stored.array(), stored.offset(), stored.length());
      switch (layout) {
        case VALUE -> convertElement();
        case LIST -> convertElements(listBytes);
        case MAP -> {
          boolean isNull = in.readBoolean();
          out.writeBoolean(isNull);
          if (!isNull) {
            convertElement();
          }
        }
        case QUEUE -> {
          in.setBuffer(row.array(), row.offset(), row.length());
          convertElement();
          key.set(row.keyGroup(), out.getSharedBuffer(), 0, 0, out.length());
        }
      }
    } catch (IOException | RuntimeException e) {
      throw failed(e);
    }
    value.set(out.getSharedBuffer(), 0, layout == StateFormat.Layout.QUEUE ? 0 : out.length());
  }

  /** Makes the next part of the last list the {@link #value}. Returns false if there is none. */
  boolean convertMore(int listBytes) throws StateMigrationException {
    if (layout != StateFormat.Layout.LIST || in.available() == 0) {
      return false;
    }
    try {
      out.clear();
      convertElements(listBytes);
    } catch (IOException | RuntimeException e) {
      throw failed(e);
    }
    value.set(out.getSharedBuffer(), 0, out.length());
    return true;
  }

  private void convertElements(int listBytes) throws IOException {
    while (in.available() > 0 && out.length() < listBytes) {
      out.write(in.readByte());
      convertElement();
    }
  }

  private StateMigrationException failed(Exception cause) {
    return new StateMigrationException(
        "cannot migrate state '" + state + "' to its new serializer: " + cause, cause);
  }

  /** Returns whether the last row has got another key. */
  boolean hasMoved() {
    return moved;
  }

  RowKey key() {
    return key;
  }

  ByteRange value() {
    return value;
  }

  private void convertElement() throws IOException {
    elements.migrate(in, out, clock);
  }

  /** Writes the map key with the new serializer, and returns whether that gives other bytes. */
  @SuppressWarnings("unchecked") // Flink has found that the serializers have the same type.
  private boolean convertMapKey(RowKey row) throws IOException {
    in.setBuffer(row.array(), row.offset() + row.prefixLength(), row.length() - row.prefixLength());
    Object read = ((MapSerializer<?, ?>) from).getKeySerializer().deserialize(in);
    mapKey.clear();
    mapKey.write(row.array(), row.offset(), row.prefixLength());
    ((MapSerializer<Object, ?>) to).getKeySerializer().serialize(read, mapKey);
    byte[] bytes = mapKey.getSharedBuffer();
    key.set(row.keyGroup(), bytes, 0, row.prefixLength(), mapKey.length());
    return !Arrays.equals(
        bytes, 0, mapKey.length(), row.array(), row.offset(), row.offset() + row.length());
  }
}
