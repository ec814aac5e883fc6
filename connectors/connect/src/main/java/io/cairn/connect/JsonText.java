package io.cairn.connect;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.cairn.formats.json.JsonTree;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.ZoneOffset;
import java.util.Collection;
import java.util.Date;
import java.util.LinkedHashMap;
import java.util.Map;
import org.apache.kafka.common.utils.Utils;
import org.apache.kafka.connect.data.Field;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.Struct;
import org.apache.kafka.connect.data.Time;
import org.apache.kafka.connect.data.Timestamp;
import org.jspecify.annotations.Nullable;

/**
 * Writes a connector's values as JSON that Cairn's JSON format can read. Times become ISO 8601
 * text, and decimals have no exponent. Debezium encodes dates and times as numbers, and the name of
 * the schema gives the unit. Debezium's manual lists these names under "Temporal types". This class
 * has no side effects.
 */
final class JsonText {
  private static final long MICROS = 1_000_000;
  private static final long NANOS = 1_000_000_000;

  private JsonText() {}

  /** Returns a value as JSON in UTF-8. A string or a byte array is assumed to be JSON already. */
  static byte[] of(@Nullable Schema schema, Object value) {
    if (value instanceof byte[] bytes) {
      return bytes;
    }
    if (value instanceof String text) {
      return text.getBytes(UTF_8);
    }
    return JsonTree.write(plain(schema, value)).getBytes(UTF_8);
  }

  /**
   * Replaces structs by maps, and logical types by the values that they stand for, at any depth.
   */
  private static @Nullable Object plain(@Nullable Schema schema, @Nullable Object given) {
    Object value = given == null || schema == null ? given : logicalValue(schema.name(), given);
    if (value instanceof Struct struct) {
      Map<String, @Nullable Object> fields = new LinkedHashMap<>();
      for (Field field : struct.schema().fields()) {
        // Struct.get would return the column's default value in place of a NULL.
        Object one =
            field.schema().isOptional()
                ? struct.getWithoutDefault(field.name())
                : struct.get(field);
        fields.put(field.name(), plain(field.schema(), one));
      }
      return fields;
    }
    if (value instanceof Map<?, ?> map) {
      Map<@Nullable Object, @Nullable Object> entries = new LinkedHashMap<>();
      map.forEach((key, one) -> entries.put(key, element(schema, one)));
      return entries;
    }
    if (value instanceof Collection<?> list) {
      return list.stream().map(one -> element(schema, one)).toList();
    }
    return value instanceof ByteBuffer bytes ? Utils.toArray(bytes) : value;
  }

  private static @Nullable Object element(@Nullable Schema container, @Nullable Object value) {
    return plain(container == null ? null : container.valueSchema(), value);
  }

  /**
   * Converts a value of a logical type to the date, time, duration or decimal that it stands for.
   */
  private static Object logicalValue(@Nullable String name, Object value) {
    if (value instanceof Date date) {
      Instant instant = date.toInstant();
      LocalDateTime utc = LocalDateTime.ofInstant(instant, ZoneOffset.UTC);
      return Timestamp.LOGICAL_NAME.equals(name)
          ? instant
          : Time.LOGICAL_NAME.equals(name) ? utc.toLocalTime() : utc.toLocalDate();
    }
    if (name == null || !name.startsWith("io.debezium.")) {
      return value;
    }
    if (value instanceof Struct struct && name.equals("io.debezium.data.VariableScaleDecimal")) {
      return new BigDecimal(new BigInteger(struct.getBytes("value")), struct.getInt32("scale"));
    }
    if (!(value instanceof Number number)) {
      return value;
    }
    long count = number.longValue();
    return switch (name) {
      case "io.debezium.time.Date" -> LocalDate.ofEpochDay(count);
      case "io.debezium.time.Time" -> LocalTime.ofNanoOfDay(count * MICROS);
      case "io.debezium.time.MicroTime" -> LocalTime.ofNanoOfDay(count * 1_000);
      case "io.debezium.time.NanoTime" -> LocalTime.ofNanoOfDay(count);
      case "io.debezium.time.Timestamp" -> local(count, 1_000);
      case "io.debezium.time.MicroTimestamp" -> local(count, MICROS);
      case "io.debezium.time.NanoTimestamp" -> local(count, NANOS);
      case "io.debezium.time.MicroDuration" -> Duration.ofNanos(count * 1_000);
      default -> value;
    };
  }

  private static LocalDateTime local(long count, long perSecond) {
    long nanos = Math.floorMod(count, perSecond) * (NANOS / perSecond);
    return LocalDateTime.ofEpochSecond(
        Math.floorDiv(count, perSecond), (int) nanos, ZoneOffset.UTC);
  }
}
