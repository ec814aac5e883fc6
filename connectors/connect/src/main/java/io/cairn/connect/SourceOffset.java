package io.cairn.connect;

import io.cairn.api.Serializer;
import io.cairn.api.Serializers;
import java.io.DataInput;
import java.io.DataOutput;
import java.io.IOException;
import java.util.Base64;
import java.util.Map;
import java.util.TreeMap;

/**
 * A connector's offset in one source partition, as a checkpoint stores it. Kafka Connect stores
 * offsets as JSON, and connectors expect the value types that result from reading that JSON back.
 * So whole numbers are {@code Long}, other numbers are {@code Double}, and bytes are Base64 text.
 */
record SourceOffset(Map<String, Object> partition, Map<String, Object> offset) {
  private static final String SCHEMA = "connect-offset/1";

  /**
   * Writes the two maps one after the other. Each map starts with its number of entries (4 bytes).
   * Each entry consists of its name, a type letter and its value.
   */
  static final Serializer<SourceOffset> SERIALIZER =
      Serializers.of(
          SCHEMA,
          (one, out) -> {
            write(one.partition, out);
            write(one.offset, out);
          },
          in -> new SourceOffset(read(in), read(in)));

  /**
   * Converts the values to their stored types. It omits null values, because a lookup returns null
   * for them anyway.
   */
  static Map<String, Object> kept(Map<String, ?> given) {
    Map<String, Object> kept = new TreeMap<>();
    given.forEach(
        (name, value) -> {
          if (value != null) {
            kept.put(name, kept(name, value));
          }
        });
    return kept;
  }

  private static Object kept(String name, Object value) {
    if (value instanceof Byte || value instanceof Short || value instanceof Integer) {
      return ((Number) value).longValue();
    }
    if (value instanceof Float number) {
      return number.doubleValue();
    }
    if (value instanceof byte[] bytes) {
      return Base64.getEncoder().encodeToString(bytes);
    }
    if (value instanceof Long
        || value instanceof Double
        || value instanceof Boolean
        || value instanceof String) {
      return value;
    }
    throw new IllegalArgumentException(
        "'%s' in an offset is a %s; Kafka Connect allows text, numbers and booleans"
            .formatted(name, value.getClass().getName()));
  }

  private static void write(Map<String, Object> values, DataOutput out) throws IOException {
    out.writeInt(values.size());
    for (Map.Entry<String, Object> one : values.entrySet()) {
      Serializers.string().write(one.getKey(), out);
      Object value = one.getValue();
      if (value instanceof Long number) {
        out.writeByte('l');
        out.writeLong(number);
      } else if (value instanceof Double number) {
        out.writeByte('d');
        out.writeDouble(number);
      } else if (value instanceof Boolean truth) {
        out.writeByte('b');
        out.writeBoolean(truth);
      } else {
        out.writeByte('s');
        Serializers.string().write((String) value, out);
      }
    }
  }

  private static Map<String, Object> read(DataInput in) throws IOException {
    Map<String, Object> values = new TreeMap<>();
    for (int left = in.readInt(); left > 0; left--) {
      String name = Serializers.string().read(in);
      byte kind = in.readByte();
      values.put(
          name,
          switch (kind) {
            case 'l' -> in.readLong();
            case 'd' -> in.readDouble();
            case 'b' -> in.readBoolean();
            case 's' -> Serializers.string().read(in);
            default -> throw new IOException("a connector's offset has a value of kind " + kind);
          });
    }
    return values;
  }
}
