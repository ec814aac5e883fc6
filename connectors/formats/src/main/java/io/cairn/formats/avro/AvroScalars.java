package io.cairn.formats.avro;

import io.cairn.formats.mapping.DecimalForm;
import io.cairn.formats.mapping.TimeResolution;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.util.function.Function;
import java.util.function.LongFunction;
import org.apache.avro.LogicalTypes;
import org.apache.avro.Schema;
import org.apache.avro.io.Decoder;
import org.jspecify.annotations.Nullable;

/** Decodes scalar Avro values according to their logical type, such as a date or a decimal. */
public final class AvroScalars {

  /**
   * The name of a schema property in files that were written by Cairn 0.2.0. That release stored
   * values such as times as plain numbers, and put their Java class in this property.
   */
  public static final String JAVA_CLASS = "java-class";

  private AvroScalars() {}

  static AvroInput.Value of(Schema schema) {
    return switch (schema.getType()) {
      case NULL -> AvroScalars::readNull;
      case BOOLEAN -> in -> in.readBoolean();
      case FLOAT -> in -> in.readFloat();
      case DOUBLE -> in -> in.readDouble();
      case STRING -> in -> in.readString();
      case ENUM -> in -> schema.getEnumSymbols().get(in.readEnum());
      case INT -> {
        LongFunction<Object> meaning = number(schema);
        yield in -> converted(meaning, in.readInt());
      }
      case LONG -> {
        LongFunction<Object> meaning = number(schema);
        yield in -> converted(meaning, in.readLong());
      }
      case BYTES -> {
        Function<byte[], Object> meaning = bytes(schema);
        yield in -> {
          ByteBuffer read = in.readBytes(null);
          byte[] bytes = new byte[read.remaining()];
          read.get(bytes);
          return meaning.apply(bytes);
        };
      }
      case FIXED -> {
        Function<byte[], Object> meaning = bytes(schema);
        yield in -> {
          byte[] bytes = new byte[schema.getFixedSize()];
          in.readFixed(bytes);
          return meaning.apply(bytes);
        };
      }
      default -> throw new IllegalArgumentException(schema + " is not a scalar type");
    };
  }

  private static @Nullable Object readNull(Decoder in) throws IOException {
    in.readNull();
    return null;
  }

  /**
   * Converts a number to its logical type. A number that is out of range is returned unchanged. It
   * is then rejected when the job's Java record is built, where the error can name the affected
   * component.
   */
  private static Object converted(LongFunction<Object> meaning, long number) {
    try {
      return meaning.apply(number);
    } catch (ArithmeticException | DateTimeException e) {
      return number;
    }
  }

  private static LongFunction<Object> number(Schema schema) {
    String type = schema.getProp("logicalType");
    String legacy = schema.getProp(JAVA_CLASS);
    return conversion(type == null ? String.valueOf(legacy) : type);
  }

  /**
   * Returns the conversion from a stored number to the value that it represents.
   *
   * @param type the name of an Avro logical type, or the class name from the property {@link
   *     #JAVA_CLASS}
   */
  public static LongFunction<Object> conversion(String type) {
    return switch (type) {
      case "date", "java.time.LocalDate" -> LocalDate::ofEpochDay;
      case "time-millis", "java.time.LocalTime" -> TimeResolution.MILLIS::time;
      case "time-micros" -> TimeResolution.MICROS::time;
      case "timestamp-millis",
          "java.time.Instant",
          "java.time.OffsetDateTime",
          "java.time.ZonedDateTime" ->
          TimeResolution.MILLIS::instant;
      case "timestamp-micros" -> TimeResolution.MICROS::instant;
      case "timestamp-nanos" -> TimeResolution.NANOS::instant;
      case "local-timestamp-millis", "java.time.LocalDateTime" -> local(TimeResolution.MILLIS);
      case "local-timestamp-micros" -> local(TimeResolution.MICROS);
      case "local-timestamp-nanos" -> local(TimeResolution.NANOS);
      case "java.lang.Character" -> number -> String.valueOf((char) number);
      default -> number -> number;
    };
  }

  private static LongFunction<Object> local(TimeResolution unit) {
    return count -> {
      Instant time = unit.instant(count);
      return LocalDateTime.ofEpochSecond(time.getEpochSecond(), time.getNano(), ZoneOffset.UTC);
    };
  }

  private static Function<byte[], Object> bytes(Schema schema) {
    if (schema.getLogicalType() instanceof LogicalTypes.Decimal decimal) {
      return bytes ->
          DecimalForm.number(new BigInteger(bytes), decimal.getPrecision(), decimal.getScale());
    }
    return "duration".equals(schema.getProp("logicalType")) && isTwelve(schema)
        ? AvroScalars::interval
        : bytes -> bytes;
  }

  private static boolean isTwelve(Schema schema) {
    return schema.getType() == Schema.Type.FIXED && schema.getFixedSize() == 12;
  }

  /**
   * Decodes an interval of months, days and milliseconds, as Avro and Parquet store it. An interval
   * with months has no fixed length, so it is returned as ISO 8601 text. Any other is returned as a
   * {@code Duration}.
   */
  public static Object interval(byte[] bytes) {
    ByteBuffer fields = ByteBuffer.wrap(bytes).order(ByteOrder.LITTLE_ENDIAN);
    long months = Integer.toUnsignedLong(fields.getInt());
    long days = Integer.toUnsignedLong(fields.getInt());
    Duration rest = Duration.ofMillis(Integer.toUnsignedLong(fields.getInt()));
    return months == 0
        ? rest.plusDays(days)
        : "P" + months + "M" + days + "D" + rest.toString().substring(1);
  }
}
