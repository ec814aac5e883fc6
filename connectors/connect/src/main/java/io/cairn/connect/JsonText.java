package io.cairn.connect;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.ZoneOffset;
import java.util.Base64;
import java.util.Collection;
import java.util.Date;
import java.util.Map;
import org.apache.kafka.connect.data.Field;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.Struct;
import org.apache.kafka.connect.data.Time;
import org.apache.kafka.connect.data.Timestamp;
import org.jspecify.annotations.Nullable;

/**
 * Writes a connector's values as JSON, as the formats read it: times as text, numbers in full. A
 * schema's name says what a number means; the names of Debezium are in its manual under "Temporal
 * types". Pure.
 */
final class JsonText {
  private static final long MICROS = 1_000_000;
  private static final long NANOS = 1_000_000_000;

  private final StringBuilder out = new StringBuilder();

  private JsonText() {}

  /** The value as JSON. What is text or bytes already is taken for JSON. */
  static byte[] of(@Nullable Schema schema, Object value) {
    if (value instanceof byte[] bytes) {
      return bytes;
    }
    if (value instanceof String text) {
      return text.getBytes(UTF_8);
    }
    JsonText json = new JsonText();
    json.write(schema, value);
    return json.out.toString().getBytes(UTF_8);
  }

  private void write(@Nullable Schema schema, @Nullable Object given) {
    Object value = given == null || schema == null ? given : meant(schema.name(), given);
    if (value == null) {
      out.append("null");
    } else if (value instanceof Struct struct) {
      struct(struct);
    } else if (value instanceof Map<?, ?> map) {
      map(schema, map);
    } else if (value instanceof Collection<?> list) {
      list(schema, list);
    } else if (value instanceof BigDecimal number) {
      out.append(number.toPlainString());
    } else if (value instanceof Number number && Double.isFinite(number.doubleValue())) {
      out.append(number);
    } else if (value instanceof Boolean) {
      out.append(value);
    } else if (value instanceof byte[] bytes) {
      text(Base64.getEncoder().encodeToString(bytes));
    } else if (value instanceof ByteBuffer bytes) {
      byte[] copy = new byte[bytes.remaining()];
      bytes.duplicate().get(copy);
      text(Base64.getEncoder().encodeToString(copy));
    } else {
      text(value.toString());
    }
  }

  private void struct(Struct struct) {
    char before = '{';
    for (Field field : struct.schema().fields()) {
      out.append(before);
      text(field.name());
      out.append(':');
      // Struct.get would give the column's default in place of a NULL.
      Object value =
          field.schema().isOptional() ? struct.getWithoutDefault(field.name()) : struct.get(field);
      write(field.schema(), value);
      before = ',';
    }
    out.append(before == '{' ? "{}" : "}");
  }

  private void map(@Nullable Schema schema, Map<?, ?> map) {
    char before = '{';
    for (Map.Entry<?, ?> entry : map.entrySet()) {
      out.append(before);
      text(String.valueOf(entry.getKey()));
      out.append(':');
      write(schema == null ? null : schema.valueSchema(), entry.getValue());
      before = ',';
    }
    out.append(before == '{' ? "{}" : "}");
  }

  private void list(@Nullable Schema schema, Collection<?> list) {
    char before = '[';
    for (Object element : list) {
      out.append(before);
      write(schema == null ? null : schema.valueSchema(), element);
      before = ',';
    }
    out.append(before == '[' ? "[]" : "]");
  }

  private void text(String text) {
    out.append('"');
    for (int i = 0; i < text.length(); i++) {
      char c = text.charAt(i);
      if (c == '"' || c == '\\') {
        out.append('\\').append(c);
      } else if (c < ' ') {
        out.append(String.format("\\u%04x", (int) c));
      } else {
        out.append(c);
      }
    }
    out.append('"');
  }

  /** What a value stands for. */
  private static Object meant(@Nullable String name, Object value) {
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
