package io.cairn.formats.parquet;

import static org.apache.parquet.schema.LogicalTypeAnnotation.TimeUnit.MICROS;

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
import java.math.BigDecimal;
import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.apache.parquet.io.api.Binary;
import org.apache.parquet.io.api.RecordConsumer;
import org.apache.parquet.schema.GroupType;
import org.apache.parquet.schema.LogicalTypeAnnotation;
import org.apache.parquet.schema.PrimitiveType.PrimitiveTypeName;
import org.apache.parquet.schema.Type;
import org.apache.parquet.schema.Types;
import org.jspecify.annotations.Nullable;

/**
 * Derives a Parquet schema from a Java record class, and builds a writer for records of that class.
 * The schema has one column for each component of the record, in the same order. Each column has a
 * standard Parquet type.
 *
 * @param mapping the record type, with its column names and its decimal precisions
 */
record ParquetOutput(RecordMapping<?> mapping) {

  /** Writes one value, which is not null. */
  interface Value {
    void write(Object value, RecordConsumer out);
  }

  /** A Parquet type together with the writer for its values. */
  record Column(Type type, Value value) {}

  /** Returns the top-level group, which has one field for each component of the record. */
  Column record() {
    return fields(mapping.type().getSimpleName(), mapping.record(), Type.Repetition.REQUIRED);
  }

  private Column of(String name, ValueType type, Type.Repetition repetition) {
    if (type instanceof OptionalType optional) {
      return of(name, optional.value(), Type.Repetition.OPTIONAL);
    } else if (type instanceof ScalarType scalar) {
      boolean always = scalar.type().isPrimitive() && repetition != Type.Repetition.OPTIONAL;
      return scalar(name, scalar, always ? Type.Repetition.REQUIRED : repetitionOf(repetition));
    } else if (type instanceof RecordType record) {
      return record(name, record, repetitionOf(repetition));
    } else if (type instanceof SequenceType sequence) {
      return list(name, sequence, repetitionOf(repetition));
    } else if (type instanceof MapType map) {
      return map(name, map, repetitionOf(repetition));
    }
    throw new IllegalArgumentException("no Parquet column can hold a " + type);
  }

  /**
   * Returns the Parquet repetition of a column whose Java type is not a primitive. Here, {@code
   * REPEATED} does not have its usual meaning. Callers pass it to ask for the default, which is
   * {@code OPTIONAL}.
   */
  private static Type.Repetition repetitionOf(Type.Repetition wanted) {
    return wanted == Type.Repetition.REPEATED ? Type.Repetition.OPTIONAL : wanted;
  }

  private Column record(String name, RecordType type, Type.Repetition repetition) {
    Column fields = fields(name, type, repetition);
    return new Column(
        fields.type,
        (value, out) -> {
          out.startGroup();
          fields.value.write(value, out);
          out.endGroup();
        });
  }

  private Column fields(String name, RecordType type, Type.Repetition repetition) {
    List<Column> columns = new ArrayList<>();
    for (RecordType.Component component : type.components()) {
      String columnName =
          type == mapping.record() ? mapping.columnOf(component.name()) : component.name();
      columns.add(of(columnName, component.type(), Type.Repetition.REPEATED));
    }
    GroupType group = new GroupType(repetition, name, columns.stream().map(Column::type).toList());
    return new Column(group, (value, out) -> writeFields(type, columns, value, out));
  }

  private static void writeFields(
      RecordType type, List<Column> columns, Object record, RecordConsumer out) {
    for (int i = 0; i < columns.size(); i++) {
      RecordType.Component component = type.components().get(i);
      try {
        writeField(columns.get(i), i, component.in(record), out);
      } catch (UnfitValueException e) {
        throw e.in(component.name());
      }
    }
  }

  private static void writeField(
      Column column, int index, @Nullable Object value, RecordConsumer out) {
    Object present = value instanceof Optional<?> optional ? optional.orElse(null) : value;
    if (present != null) {
      out.startField(column.type.getName(), index);
      column.value.write(present, out);
      out.endField(column.type.getName(), index);
    }
  }

  private Column list(String name, SequenceType type, Type.Repetition repetition) {
    Column element = of("element", type.element(), Type.Repetition.REPEATED);
    return new Column(
        Types.list(repetition).element(element.type).named(name),
        (value, out) -> {
          Collection<?> elements = SequenceType.elements(value);
          writeAll("list", elements, out, one -> writeField(element, 0, one, out));
        });
  }

  private Column map(String name, MapType type, Type.Repetition repetition) {
    Column key = of(MapType.KEY, type.key(), Type.Repetition.REQUIRED);
    Column entry = of(MapType.VALUE, type.value(), Type.Repetition.REPEATED);
    return new Column(
        Types.map(repetition).key(key.type).value(entry.type).named(name),
        (value, out) ->
            writeAll(
                "key_value",
                ((Map<?, ?>) value).entrySet(),
                out,
                one -> {
                  if (one instanceof Map.Entry<?, ?> pair) {
                    writeField(key, 0, MapType.checkedKey(pair.getKey()), out);
                    writeField(entry, 1, pair.getValue(), out);
                  }
                }));
  }

  private interface Each {
    void write(@Nullable Object one);
  }

  private static void writeAll(String name, Collection<?> all, RecordConsumer out, Each each) {
    out.startGroup();
    if (!all.isEmpty()) {
      out.startField(name, 0);
      for (Object one : all) {
        out.startGroup();
        each.write(one);
        out.endGroup();
      }
      out.endField(name, 0);
    }
    out.endGroup();
  }

  private Column scalar(String name, ScalarType type, Type.Repetition repetition) {
    Plain plain = new Plain(name, repetition);
    return switch (type.kind()) {
      case BOOLEAN ->
          plain.of(PrimitiveTypeName.BOOLEAN, null, (v, out) -> out.addBoolean((Boolean) v));
      case BYTE -> plain.whole(LogicalTypeAnnotation.intType(8, true));
      case SHORT -> plain.whole(LogicalTypeAnnotation.intType(16, true));
      case INT -> plain.whole(null);
      case LONG -> plain.of(PrimitiveTypeName.INT64, null, (v, out) -> out.addLong((Long) v));
      case FLOAT -> plain.of(PrimitiveTypeName.FLOAT, null, (v, out) -> out.addFloat((Float) v));
      case DOUBLE ->
          plain.of(PrimitiveTypeName.DOUBLE, null, (v, out) -> out.addDouble((Double) v));
      case DECIMAL -> plain.decimal(mapping.decimalOf(name));
      case BIG_INTEGER -> plain.decimal(DecimalForm.WHOLE);
      case TEXT ->
          plain.of(
              PrimitiveTypeName.BINARY,
              LogicalTypeAnnotation.stringType(),
              (v, out) -> out.addBinary(Binary.fromString(mapping.spelling().text(v))));
      case BYTES ->
          plain.of(
              PrimitiveTypeName.BINARY,
              null,
              (v, out) -> out.addBinary(Binary.fromReusedByteArray((byte[]) v)));
      case DAY ->
          plain.of(
              PrimitiveTypeName.INT32,
              LogicalTypeAnnotation.dateType(),
              (v, out) -> out.addInteger(Math.toIntExact(((LocalDate) v).toEpochDay())));
      case TIME ->
          plain.count(
              LogicalTypeAnnotation.timeType(false, MICROS),
              v -> TimeResolution.MICROS.of((LocalTime) v));
      case DAY_TIME ->
          plain.count(
              LogicalTypeAnnotation.timestampType(false, MICROS),
              v -> TimeResolution.MICROS.of(((LocalDateTime) v).toInstant(ZoneOffset.UTC)));
      case INSTANT ->
          plain.count(
              LogicalTypeAnnotation.timestampType(true, MICROS),
              v -> TimeResolution.MICROS.of((Instant) v));
      case UUID ->
          plain.fixed(
              LogicalTypeAnnotation.uuidType(),
              v -> {
                UUID id = (UUID) v;
                return ByteBuffer.allocate(2 * Long.BYTES)
                    .putLong(id.getMostSignificantBits())
                    .putLong(id.getLeastSignificantBits())
                    .array();
              });
    };
  }

  private interface Count {
    long of(Object value);
  }

  private interface Encoding {
    byte[] of(Object value);
  }

  /** Builds primitive columns with the given name and repetition. */
  private record Plain(String name, Type.Repetition repetition) {
    private static final int FIXED_BYTES = 16;

    Column of(PrimitiveTypeName type, @Nullable LogicalTypeAnnotation meaning, Value value) {
      return new Column(Types.primitive(type, repetition).as(meaning).named(name), value);
    }

    Column whole(@Nullable LogicalTypeAnnotation meaning) {
      return of(
          PrimitiveTypeName.INT32, meaning, (v, out) -> out.addInteger(((Number) v).intValue()));
    }

    Column count(LogicalTypeAnnotation meaning, Count count) {
      return of(PrimitiveTypeName.INT64, meaning, (v, out) -> out.addLong(count.of(v)));
    }

    Column fixed(LogicalTypeAnnotation meaning, Encoding bytes) {
      return new Column(
          Types.primitive(PrimitiveTypeName.FIXED_LEN_BYTE_ARRAY, repetition)
              .length(FIXED_BYTES)
              .as(meaning)
              .named(name),
          (v, out) -> out.addBinary(Binary.fromConstantByteArray(bytes.of(v))));
    }

    Column decimal(DecimalForm form) {
      return fixed(
          LogicalTypeAnnotation.decimalType(form.scale(), form.precision()),
          v -> {
            BigDecimal number =
                v instanceof BigInteger whole ? new BigDecimal(whole) : (BigDecimal) v;
            byte[] unscaled = form.unscaled(number).toByteArray();
            byte[] bytes = new byte[FIXED_BYTES];
            Arrays.fill(bytes, (byte) (unscaled[0] < 0 ? -1 : 0));
            System.arraycopy(unscaled, 0, bytes, FIXED_BYTES - unscaled.length, unscaled.length);
            return bytes;
          });
    }
  }
}
