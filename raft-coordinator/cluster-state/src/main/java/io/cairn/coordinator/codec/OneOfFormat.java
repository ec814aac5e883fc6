package io.cairn.coordinator.codec;

import com.google.protobuf.CodedInputStream;
import com.google.protobuf.WireFormat;
import io.cairn.coordinator.state.value.Field;
import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The format of a protobuf {@code oneof}. The value is an instance of one of several Java record
 * types, and each type's {@link Field} annotation gives its field number.
 */
final class OneOfFormat implements ValueFormat {
  private final Map<Class<?>, Integer> fields = new HashMap<>();
  private final TreeMap<Integer, ValueFormat> formats = new TreeMap<>();

  /**
   * Creates the format for these record types. A sealed interface stands for all types that it
   * permits.
   */
  OneOfFormat(Class<?>... types) {
    for (Class<?> type : types) {
      add(type);
    }
  }

  private void add(Class<?> type) {
    if (type.isSealed()) {
      for (Class<?> kind : type.getPermittedSubclasses()) {
        add(kind);
      }
      return;
    }
    Field field = StandIn.storedType(type).getAnnotation(Field.class);
    if (field == null || formats.put(field.value()[0], TypeFormats.of(type, null)) != null) {
      throw new IllegalStateException(type.getName() + " needs a unique field number");
    }
    fields.put(type, field.value()[0]);
  }

  /** Returns the field numbers, ascending. */
  Set<Integer> fields() {
    return formats.keySet();
  }

  /** Returns a map from field number to record type. */
  SortedMap<Integer, Class<?>> kinds() {
    SortedMap<Integer, Class<?>> kinds = new TreeMap<>();
    fields.forEach((kind, field) -> kinds.put(field, kind));
    return kinds;
  }

  /** Returns the format of one of the {@link #kinds}. */
  ValueFormat format(Class<?> kind) {
    return Objects.requireNonNull(formats.get(fields.get(kind)));
  }

  /** Writes the value under the field number that belongs to its record type. */
  void write(WireBuffer out, Object value) {
    Integer field = fields.get(value.getClass());
    ValueFormat format = field == null ? null : formats.get(field);
    if (field == null || format == null) {
      throw new IllegalArgumentException(
          "this record type has no field number: " + value.getClass());
    }
    format.write(out, field, value, true);
  }

  @Override
  public void write(WireBuffer out, int field, Object value, boolean always) {
    write(out, value);
  }

  /** Reads a message that consists only of this {@code oneof}. */
  Object read(CodedInputStream in) throws IOException {
    Object value = null;
    for (int tag = in.readTag(); tag != 0; tag = in.readTag()) {
      if (formats.containsKey(WireFormat.getTagFieldNumber(tag))) {
        value = read(in, tag, null);
      } else {
        in.skipField(tag);
      }
    }
    return finish(value);
  }

  @Override
  public Object read(CodedInputStream in, int tag, @Nullable Object before) throws IOException {
    ValueFormat format = formats.get(WireFormat.getTagFieldNumber(tag));
    if (format == null) {
      throw new IOException(
          "field " + WireFormat.getTagFieldNumber(tag) + " belongs to no known record type");
    }
    return format.read(in, tag, null);
  }

  @Override
  public Object finish(@Nullable Object read) {
    if (read == null) {
      throw new IllegalArgumentException("it is of a kind that this replica does not know");
    }
    return read;
  }
}
