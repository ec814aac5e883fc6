package io.cairn.formats.avro;

import io.cairn.formats.mapping.DecimalForm;
import io.cairn.formats.mapping.MapType;
import io.cairn.formats.mapping.OptionalType;
import io.cairn.formats.mapping.RecordMapping;
import io.cairn.formats.mapping.RecordType;
import io.cairn.formats.mapping.ScalarType;
import io.cairn.formats.mapping.SequenceType;
import io.cairn.formats.mapping.TimeResolution;
import io.cairn.formats.mapping.UnfitValueException;
import io.cairn.formats.mapping.ValueType;
import java.io.IOException;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.avro.LogicalType;
import org.apache.avro.LogicalTypes;
import org.apache.avro.Schema;
import org.apache.avro.io.Encoder;
import org.jspecify.annotations.Nullable;

/**
 * Derives an Avro schema from a Java record class, and builds a writer for records of that class.
 * The schema has one field for each component of the Java record, in the same order. Each field has
 * a standard Avro type. This class is not thread-safe, but the writers that it returns are.
 */
public final class AvroOutput {

  /** Writes one value. The value may be null only if its schema is nullable. */
  public interface Value {
    void write(Object value, Encoder out) throws IOException;
  }

  /** A schema together with the writer for its values. */
  public record Column(Schema schema, Value value) {}

  private final RecordMapping<?> mapping;

  /**
   * The record types seen so far. A record may be recursive, and Avro allows each named type to be
   * defined only once.
   */
  private final Map<RecordType, Column> records = new HashMap<>();

  private AvroOutput(RecordMapping<?> mapping) {
    this.mapping = mapping;
  }

  public static Column of(RecordMapping<?> mapping) {
    return new AvroOutput(mapping).record(mapping.record());
  }

  private Column of(String name, ValueType type) {
    if (type instanceof ScalarType scalar) {
      return scalar(name, scalar);
    } else if (type instanceof RecordType record) {
      return record(record);
    } else if (type instanceof SequenceType sequence) {
      Column element = nullable(name, sequence.element());
      return new Column(
          Schema.createArray(element.schema),
          (value, out) -> {
            Collection<?> elements = SequenceType.elements(value);
            out.writeArrayStart();
            out.setItemCount(elements.size());
            for (Object one : elements) {
              out.startItem();
              element.value.write(one, out);
            }
            out.writeArrayEnd();
          });
    } else if (type instanceof MapType map) {
      return map.hasKeysOfText() ? map(name, map) : entries(name, map);
    }
    throw new IllegalArgumentException("no Avro field can hold a " + type);
  }

  /**
   * Returns a column that also accepts null. In Avro, that is a union whose first branch is null. A
   * Java primitive cannot be null, so its column gets no union.
   */
  private Column nullable(String name, ValueType type) {
    if (type instanceof OptionalType optional) {
      Column column = nullable(name, optional.value());
      return new Column(column.schema, (value, out) -> column.value.write(emptied(value), out));
    }
    Column column = of(name, type);
    if (type instanceof ScalarType scalar && scalar.type().isPrimitive()) {
      return column;
    }
    Schema either = Schema.createUnion(Schema.create(Schema.Type.NULL), column.schema);
    return new Column(
        either,
        (value, out) -> {
          out.writeIndex(value == null ? 0 : 1);
          if (value != null) {
            column.value.write(value, out);
          }
        });
  }

  @SuppressWarnings("NullAway") // A nullable column accepts null.
  private static Object emptied(@Nullable Object value) {
    return value instanceof Optional<?> optional ? optional.orElse(null) : null;
  }

  private Column record(RecordType type) {
    Column known = records.get(type);
    if (known != null) {
      return known;
    }
    Schema schema =
        Schema.createRecord(type.type().getSimpleName(), null, namespace(type.type()), false);
    List<Value> values = new ArrayList<>();
    Column record =
        new Column(
            schema,
            (value, out) -> {
              for (int i = 0; i < values.size(); i++) {
                write(type.components().get(i), value, values.get(i), out);
              }
            });
    records.put(type, record);
    List<Schema.Field> fields = new ArrayList<>();
    for (RecordType.Component component : type.components()) {
      Column column = nullable(component.name(), component.type());
      Object otherwise =
          column.schema.getType() == Schema.Type.UNION ? Schema.Field.NULL_DEFAULT_VALUE : null;
      String name =
          type == mapping.record() ? mapping.columnOf(component.name()) : component.name();
      fields.add(new Schema.Field(name, column.schema, null, otherwise));
      values.add(column.value);
    }
    schema.setFields(fields);
    return record;
  }

  @SuppressWarnings("NullAway") // A nullable column accepts null.
  private static void write(RecordType.Component component, Object record, Value value, Encoder out)
      throws IOException {
    try {
      value.write(component.in(record), out);
    } catch (UnfitValueException e) {
      throw e.in(component.name());
    }
  }

  /**
   * Returns the Avro namespace for a Java record class. The namespace includes the enclosing class,
   * so that two nested classes with the same simple name do not collide.
   */
  private static String namespace(Class<?> type) {
    Class<?> around = type.getEnclosingClass();
    return around == null ? type.getPackageName() : around.getName().replaceAll("\\$\\d*", ".");
  }

  private Column map(String name, MapType type) {
    Column column = nullable(name, type.value());
    return new Column(
        Schema.createMap(column.schema),
        (value, out) -> {
          Map<?, ?> map = (Map<?, ?>) value;
          out.writeMapStart();
          out.setItemCount(map.size());
          for (Map.Entry<?, ?> entry : map.entrySet()) {
            out.startItem();
            out.writeString(mapping.spelling().text(MapType.checkedKey(entry.getKey())));
            column.value.write(entry.getValue(), out);
          }
          out.writeMapEnd();
        });
  }

  private Column entries(String name, MapType type) {
    Column key = of(name, type.key());
    Column entry = nullable(name, type.value());
    Schema schema =
        Schema.createRecord(
            name + "_entry",
            null,
            null,
            false,
            List.of(
                new Schema.Field(MapType.KEY, key.schema),
                new Schema.Field(MapType.VALUE, entry.schema)));
    return new Column(
        Schema.createArray(schema),
        (value, out) -> {
          Map<?, ?> map = (Map<?, ?>) value;
          out.writeArrayStart();
          out.setItemCount(map.size());
          for (Map.Entry<?, ?> one : map.entrySet()) {
            out.startItem();
            key.value.write(MapType.checkedKey(one.getKey()), out);
            entry.value.write(one.getValue(), out);
          }
          out.writeArrayEnd();
        });
  }

  private Column scalar(String name, ScalarType type) {
    return switch (type.kind()) {
      case BOOLEAN -> plain(Schema.Type.BOOLEAN, (value, out) -> out.writeBoolean((Boolean) value));
      case BYTE, SHORT, INT ->
          plain(Schema.Type.INT, (value, out) -> out.writeInt(((Number) value).intValue()));
      case LONG -> plain(Schema.Type.LONG, (value, out) -> out.writeLong((Long) value));
      case FLOAT -> plain(Schema.Type.FLOAT, (value, out) -> out.writeFloat((Float) value));
      case DOUBLE -> plain(Schema.Type.DOUBLE, (value, out) -> out.writeDouble((Double) value));
      case BYTES -> plain(Schema.Type.BYTES, (value, out) -> out.writeBytes((byte[]) value));
      case TEXT ->
          plain(
              Schema.Type.STRING, (value, out) -> out.writeString(mapping.spelling().text(value)));
      case UUID ->
          typed(Schema.Type.STRING, LogicalTypes.uuid(), (v, out) -> out.writeString(v.toString()));
      case DECIMAL -> decimal(mapping.decimalOf(name));
      case BIG_INTEGER -> decimal(DecimalForm.WHOLE);
      case DAY ->
          typed(
              Schema.Type.INT,
              LogicalTypes.date(),
              (value, out) -> out.writeInt(Math.toIntExact(((LocalDate) value).toEpochDay())));
      case TIME ->
          count(LogicalTypes.timeMicros(), value -> TimeResolution.MICROS.of((LocalTime) value));
      case DAY_TIME ->
          count(
              LogicalTypes.localTimestampMicros(),
              value -> TimeResolution.MICROS.of(((LocalDateTime) value).toInstant(ZoneOffset.UTC)));
      case INSTANT ->
          count(LogicalTypes.timestampMicros(), value -> TimeResolution.MICROS.of((Instant) value));
    };
  }

  private interface Count {
    long of(Object value);
  }

  private static Column count(LogicalType type, Count count) {
    return typed(Schema.Type.LONG, type, (value, out) -> out.writeLong(count.of(value)));
  }

  private static Column plain(Schema.Type type, Value value) {
    return new Column(Schema.create(type), value);
  }

  private static Column typed(Schema.Type type, LogicalType meaning, Value value) {
    return new Column(meaning.addToSchema(Schema.create(type)), value);
  }

  private static Column decimal(DecimalForm form) {
    return typed(
        Schema.Type.BYTES,
        LogicalTypes.decimal(form.precision(), form.scale()),
        (value, out) -> {
          BigDecimal number =
              value instanceof BigInteger whole ? new BigDecimal(whole) : (BigDecimal) value;
          out.writeBytes(ByteBuffer.wrap(form.unscaled(number).toByteArray()));
        });
  }
}
