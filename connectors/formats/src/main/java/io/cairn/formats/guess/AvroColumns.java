package io.cairn.formats.guess;

import io.cairn.formats.avro.AvroScalars;
import io.cairn.formats.mapping.MapType;
import io.cairn.formats.mapping.RecordType;
import io.cairn.formats.mapping.ScalarTypes;
import io.cairn.formats.mapping.SequenceType;
import io.cairn.formats.mapping.ValueType;
import java.lang.invoke.MethodType;
import java.math.BigDecimal;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.apache.avro.Schema;

/**
 * Derives a record type from an Avro schema, choosing Java types that can hold every value of each
 * field. This class is not thread-safe.
 */
final class AvroColumns {

  /**
   * The record types found so far, by full name. Reusing them keeps a recursive schema from causing
   * endless recursion.
   */
  private final Map<String, RecordType> known = new HashMap<>();

  RecordType of(Schema schema) {
    RecordType before = known.get(schema.getFullName());
    if (before != null) {
      return before;
    }
    RecordType type = Row.type(Map.of());
    known.put(schema.getFullName(), type);
    Map<String, ValueType> columns = new LinkedHashMap<>();
    for (Schema.Field field : schema.getFields()) {
      columns.put(field.name(), value(field.schema(), false));
    }
    Row.complete(type, columns);
    return type;
  }

  private ValueType value(Schema schema, boolean nullable) {
    return switch (schema.getType()) {
      case UNION -> {
        List<Schema> types =
            schema.getTypes().stream().filter(one -> one.getType() != Schema.Type.NULL).toList();
        boolean same = types.stream().map(Schema::getType).distinct().count() == 1;
        yield same ? value(types.get(0), true) : ScalarTypes.known(String.class);
      }
      case RECORD -> of(schema);
      case ARRAY -> SequenceType.listOf(value(schema.getElementType(), true));
      case MAP -> MapType.of(ScalarTypes.known(String.class), value(schema.getValueType(), true));
      default -> {
        Class<?> type = type(schema);
        yield ScalarTypes.known(
            nullable ? type : MethodType.methodType(type).unwrap().returnType());
      }
    };
  }

  private static Class<?> type(Schema schema) {
    Class<?> plain =
        switch (schema.getType()) {
          case BOOLEAN -> Boolean.class;
          case INT -> Integer.class;
          case LONG -> Long.class;
          case FLOAT -> Float.class;
          case DOUBLE -> Double.class;
          case BYTES, FIXED -> byte[].class;
          default -> String.class;
        };
    String meaning = schema.getProp("logicalType");
    if (meaning == null) {
      return ScalarTypes.named(String.valueOf(schema.getProp(AvroScalars.JAVA_CLASS)), plain);
    }
    return switch (meaning) {
      case "date" -> LocalDate.class;
      case "time-millis", "time-micros" -> LocalTime.class;
      case "timestamp-millis", "timestamp-micros", "timestamp-nanos" -> Instant.class;
      case "local-timestamp-millis", "local-timestamp-micros", "local-timestamp-nanos" ->
          LocalDateTime.class;
      case "decimal" -> BigDecimal.class;
      case "uuid" -> UUID.class;
      case "duration" -> String.class;
      default -> plain;
    };
  }
}
