package io.cairn.connect;

import io.cairn.api.BadRecordException;
import io.cairn.formats.mapping.MapType;
import io.cairn.formats.mapping.OptionalType;
import io.cairn.formats.mapping.RecordType;
import io.cairn.formats.mapping.RecordType.Component;
import io.cairn.formats.mapping.ScalarType;
import io.cairn.formats.mapping.SequenceType;
import io.cairn.formats.mapping.ValueType;
import io.cairn.formats.mapping.ValueTypes;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.math.RoundingMode;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.ZoneOffset;
import java.util.Date;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.connect.data.Decimal;
import org.apache.kafka.connect.data.Field;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.SchemaBuilder;
import org.apache.kafka.connect.data.Struct;
import org.apache.kafka.connect.data.Time;
import org.apache.kafka.connect.data.Timestamp;
import org.apache.kafka.connect.errors.DataException;
import org.jspecify.annotations.Nullable;

/**
 * Converts a job's Java records to Kafka Connect structs. The schema of the structs is derived from
 * the record class. This class is immutable.
 *
 * @param key the schema of the record components that form the key, or null if the sink has no key
 * @param <T> the record type
 */
record StructForm<T extends Record>(
    Class<T> type, RecordType recordType, Schema schema, @Nullable Schema key) {
  /**
   * The number of digits after the decimal point for a {@code BigDecimal}. Cairn's Avro and Parquet
   * files have the same default.
   */
  private static final int SCALE = 18;

  /**
   * Returns the converter for a record class. The given components of that class form the key.
   *
   * @throws IllegalArgumentException if a key is not a component of the class
   */
  static <T extends Record> StructForm<T> of(Class<T> type, List<String> keys) {
    RecordType recordType = ValueTypes.of(type);
    Schema schema = schemaOf(recordType, false);
    if (keys.isEmpty()) {
      return new StructForm<>(type, recordType, schema, null);
    }
    SchemaBuilder key = SchemaBuilder.struct().name(type.getName() + "Key");
    for (String name : keys) {
      if (schema.field(name) == null) {
        throw new IllegalArgumentException(
            "%s has no component '%s' to use as a key".formatted(type.getSimpleName(), name));
      }
      key.field(name, schema.field(name).schema());
    }
    return new StructForm<>(type, recordType, schema, key.build());
  }

  private static Schema schemaOf(ValueType type, boolean optional) {
    if (type instanceof OptionalType wrapper) {
      return schemaOf(wrapper.value(), true);
    }
    SchemaBuilder schema;
    if (type instanceof RecordType record) {
      schema = SchemaBuilder.struct().name(record.type().getName());
      record.components().forEach(one -> schema.field(one.name(), schemaOf(one.type(), false)));
    } else if (type instanceof MapType map) {
      schema = SchemaBuilder.map(Schema.STRING_SCHEMA, schemaOf(map.value(), false));
    } else if (type instanceof SequenceType sequence) {
      schema = SchemaBuilder.array(schemaOf(sequence.element(), false));
    } else {
      schema = type instanceof ScalarType scalar ? scalar(scalar) : SchemaBuilder.string();
    }
    return (optional ? schema.optional() : schema).build();
  }

  private static SchemaBuilder scalar(ScalarType type) {
    return switch (type.kind()) {
      case BOOLEAN -> SchemaBuilder.bool();
      case BYTE -> SchemaBuilder.int8();
      case SHORT -> SchemaBuilder.int16();
      case INT -> SchemaBuilder.int32();
      case LONG -> SchemaBuilder.int64();
      case FLOAT -> SchemaBuilder.float32();
      case DOUBLE -> SchemaBuilder.float64();
      case BYTES -> SchemaBuilder.bytes();
      case DECIMAL -> Decimal.builder(SCALE);
      case BIG_INTEGER -> Decimal.builder(0);
      case DAY -> org.apache.kafka.connect.data.Date.builder();
      case TIME -> Time.builder();
      case DAY_TIME, INSTANT -> Timestamp.builder();
      case TEXT, UUID -> SchemaBuilder.string();
    };
  }

  /**
   * Returns a record as a struct.
   *
   * @throws BadRecordException if the record holds a null that is not in an {@code Optional}
   */
  Struct value(T record) {
    return struct(recordType, schema, record);
  }

  /** Returns the key components of a record as a struct, or null if the sink has no key. */
  @Nullable Struct keyOf(T record) {
    return key == null ? null : struct(recordType, key, record);
  }

  private static Struct struct(RecordType type, Schema schema, Object record) {
    Struct struct = new Struct(schema);
    for (Component component : type.components()) {
      Field field = schema.field(component.name());
      if (field != null) {
        Object value = component.in(record);
        try {
          struct.put(field, value(component.type(), field.schema(), value));
        } catch (DataException e) {
          throw new BadRecordException(
              "%s.%s is null or contains null; in Connect, only an Optional may be null"
                  .formatted(type.type().getSimpleName(), component.name()),
              e);
        }
      }
    }
    return struct;
  }

  private static @Nullable Object value(ValueType type, Schema schema, @Nullable Object value) {
    if (value == null) {
      return null;
    }
    if (type instanceof OptionalType optional) {
      return value(optional.value(), schema, ((Optional<?>) value).orElse(null));
    }
    if (type instanceof RecordType record) {
      return struct(record, schema, value);
    }
    if (type instanceof SequenceType sequence) {
      return SequenceType.elements(value).stream()
          .map(one -> value(sequence.element(), schema.valueSchema(), one))
          .toList();
    }
    if (type instanceof MapType map) {
      Map<String, @Nullable Object> all = new LinkedHashMap<>();
      ((Map<?, ?>) value)
          .forEach(
              (name, one) ->
                  all.put(String.valueOf(name), value(map.value(), schema.valueSchema(), one)));
      return all;
    }
    return type instanceof ScalarType scalar ? scalar(scalar, value) : value.toString();
  }

  private static Object scalar(ScalarType type, Object value) {
    return switch (type.kind()) {
      case DECIMAL -> ((BigDecimal) value).setScale(SCALE, RoundingMode.UNNECESSARY);
      case BIG_INTEGER -> new BigDecimal((BigInteger) value);
      case DAY -> inUtc(((LocalDate) value).atStartOfDay());
      case TIME -> inUtc(((LocalTime) value).atDate(LocalDate.EPOCH));
      case DAY_TIME -> inUtc((LocalDateTime) value);
      case INSTANT -> Date.from((Instant) value);
      case TEXT, UUID -> value.toString();
      default -> value;
    };
  }

  private static Date inUtc(LocalDateTime time) {
    return Date.from(time.toInstant(ZoneOffset.UTC));
  }
}
