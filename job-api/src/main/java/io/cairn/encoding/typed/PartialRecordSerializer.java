package io.cairn.encoding.typed;

import io.cairn.api.Internal;
import java.io.DataInput;
import java.io.DataOutput;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Serializes a subset of the components (the fields) of a Java record class. It is used in change
 * data capture, for changes that do not carry the whole row. This class is immutable.
 *
 * <p>It first writes the number of components in the subset (1 byte). For each of them, it then
 * writes the component's position in the class (1 byte), followed by its value in the format of
 * {@link RecordSerializer}. The positions stay valid when components are added at the end of the
 * class.
 */
@Internal
public final class PartialRecordSerializer {
  private final String name;
  private final List<RecordComponentForm> components;

  /**
   * Makes the serializer of a class. This is slow, so do it once.
   *
   * @throws IllegalArgumentException if a component has an unsupported type; the message names the
   *     component
   */
  public PartialRecordSerializer(Class<? extends Record> type) {
    this.name = type.getSimpleName();
    this.components = new Forms(Map.of()).record(type).components();
  }

  /**
   * Writes a map from component names to values. Each name must be that of a component of the
   * class.
   */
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

  /** Reads a map from component names to values. */
  public Map<String, Object> read(DataInput in) throws IOException {
    Map<String, Object> values = new HashMap<>();
    for (int left = in.readUnsignedByte(); left > 0; left--) {
      int index = in.readUnsignedByte();
      if (index >= components.size()) {
        throw new IOException(
            "record %s has a stored component at position %d, but the class has only %d"
                .formatted(name, index, components.size()));
      }
      values.put(components.get(index).name(), components.get(index).form().read(in));
    }
    return values;
  }
}
