package io.cairn.encoding.typed;

import java.io.DataInput;
import java.io.DataOutput;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Writes some of the components of a record class: their number (1 byte), and for each its position
 * in the class (1 byte) and its value as {@link RecordSerializer} writes it. Components that are
 * added at the end of the class later leave the positions as they are. Immutable, any thread.
 */
public final class PartialRecordSerializer {
  private final String name;
  private final List<RecordComponentForm> components;

  /**
   * Makes the serializer of a class. This is slow, so do it once.
   *
   * @throws IllegalArgumentException if a component has a type that cannot be written; names it
   */
  public PartialRecordSerializer(Class<? extends Record> type) {
    this.name = type.getSimpleName();
    this.components = new Forms(Map.of()).record(type).components();
  }

  /** Writes values by the names of their components. Each name must be one of the class. */
  public void write(Map<String, ?> values, DataOutput out) throws IOException {
    out.writeByte(values.size());
    for (int i = 0; i < components.size(); i++) {
      Object value = values.get(components.get(i).name());
      if (value != null) {
        out.writeByte(i);
        components.get(i).form().write(value, out);
      }
    }
  }

  /** Reads values by the names of their components. */
  public Map<String, Object> read(DataInput in) throws IOException {
    Map<String, Object> values = new HashMap<>();
    for (int left = in.readUnsignedByte(); left > 0; left--) {
      int index = in.readUnsignedByte();
      if (index >= components.size()) {
        throw new IOException(
            "record %s has a component at position %d here, but the class has only %d"
                .formatted(name, index, components.size()));
      }
      values.put(components.get(index).name(), components.get(index).form().read(in));
    }
    return values;
  }
}
