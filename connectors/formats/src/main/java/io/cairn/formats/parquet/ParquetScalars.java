package io.cairn.formats.parquet;

import io.cairn.formats.avro.AvroScalars;
import io.cairn.formats.mapping.DecimalForm;
import io.cairn.formats.mapping.TimeResolution;
import java.math.BigInteger;
import java.nio.ByteOrder;
import java.time.DateTimeException;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.util.function.Function;
import java.util.function.LongFunction;
import org.apache.parquet.io.api.Binary;
import org.apache.parquet.schema.LogicalTypeAnnotation;
import org.apache.parquet.schema.LogicalTypeAnnotation.DecimalLogicalTypeAnnotation;
import org.apache.parquet.schema.LogicalTypeAnnotation.IntLogicalTypeAnnotation;
import org.apache.parquet.schema.LogicalTypeAnnotation.TimeLogicalTypeAnnotation;
import org.apache.parquet.schema.LogicalTypeAnnotation.TimestampLogicalTypeAnnotation;
import org.apache.parquet.schema.PrimitiveType;
import org.jspecify.annotations.Nullable;

/**
 * Converts the scalar values of a Parquet column according to the column's logical type, such as a
 * date or a decimal. A value that cannot be converted is returned unchanged. It is then rejected
 * when the job's Java record is built, where the error can name the affected component. This class
 * is immutable.
 */
public record ParquetScalars(LongFunction<Object> number, Function<Binary, Object> bytes) {
  private static final long JULIAN_DAY_OF_1970 = 2_440_588;
  private static final long DAY_MICROS = 86_400_000_000L;
  private static final long HIGHEST_BIT = Long.MIN_VALUE;

  /**
   * Returns the conversions for a column.
   *
   * @param legacy the name of the column's Java class if the file was written by Cairn 0.2.0 and
   *     lists that class, and otherwise null
   */
  public static ParquetScalars of(PrimitiveType type, @Nullable String legacy) {
    LogicalTypeAnnotation logical = type.getLogicalTypeAnnotation();
    if (type.getPrimitiveTypeName() == PrimitiveType.PrimitiveTypeName.INT96) {
      return new ParquetScalars(number -> number, ParquetScalars::impalaTime);
    }
    if (logical instanceof DecimalLogicalTypeAnnotation decimal) {
      int precision = decimal.getPrecision();
      int scale = decimal.getScale();
      return new ParquetScalars(
          number -> DecimalForm.number(BigInteger.valueOf(number), precision, scale),
          bytes ->
              bytes.length() == 0
                  ? bytes.getBytes()
                  : DecimalForm.number(new BigInteger(bytes.getBytes()), precision, scale));
    }
    LongFunction<Object> number =
        logical == null
            ? AvroScalars.conversion(String.valueOf(legacy))
            : number(logical, type.getPrimitiveTypeName());
    return new ParquetScalars(guarded(number), bytes(logical));
  }

  private static LongFunction<Object> guarded(LongFunction<Object> meaning) {
    return number -> {
      try {
        return meaning.apply(number);
      } catch (ArithmeticException | DateTimeException e) {
        return number;
      }
    };
  }

  private static LongFunction<Object> number(
      LogicalTypeAnnotation logical, PrimitiveType.PrimitiveTypeName physical) {
    if (logical instanceof TimeLogicalTypeAnnotation time) {
      return ticks(time.getUnit())::time;
    }
    if (logical instanceof TimestampLogicalTypeAnnotation time) {
      TimeResolution unit = ticks(time.getUnit());
      return time.isAdjustedToUTC()
          ? unit::instant
          : count -> LocalDateTime.ofInstant(unit.instant(count), ZoneOffset.UTC);
    }
    if (logical instanceof IntLogicalTypeAnnotation whole && !whole.isSigned()) {
      return physical == PrimitiveType.PrimitiveTypeName.INT32
          ? number -> number & 0xFFFF_FFFFL
          : ParquetScalars::unsigned;
    }
    return logical instanceof LogicalTypeAnnotation.DateLogicalTypeAnnotation
        ? AvroScalars.conversion("date")
        : number -> number;
  }

  private static Object unsigned(long number) {
    return number >= 0
        ? (Object) number
        : BigInteger.valueOf(number ^ HIGHEST_BIT).setBit(Long.SIZE - 1);
  }

  private static TimeResolution ticks(LogicalTypeAnnotation.TimeUnit unit) {
    return switch (unit) {
      case MILLIS -> TimeResolution.MILLIS;
      case MICROS -> TimeResolution.MICROS;
      case NANOS -> TimeResolution.NANOS;
    };
  }

  private static Function<Binary, Object> bytes(@Nullable LogicalTypeAnnotation logical) {
    if (logical instanceof LogicalTypeAnnotation.StringLogicalTypeAnnotation
        || logical instanceof LogicalTypeAnnotation.EnumLogicalTypeAnnotation
        || logical instanceof LogicalTypeAnnotation.JsonLogicalTypeAnnotation) {
      return ParquetScalars::text;
    }
    if (logical instanceof LogicalTypeAnnotation.Float16LogicalTypeAnnotation) {
      return bytes -> half(bytes.toByteBuffer().order(ByteOrder.LITTLE_ENDIAN).getShort());
    }
    return logical instanceof LogicalTypeAnnotation.IntervalLogicalTypeAnnotation
        ? bytes -> AvroScalars.interval(bytes.getBytes())
        : Binary::getBytes;
  }

  /**
   * Decodes UTF-8 text. If the result contains a replacement character, the input may be invalid
   * UTF-8, so the raw bytes are returned instead.
   */
  private static Object text(Binary bytes) {
    String text = bytes.toStringUsingUTF8();
    return text.indexOf('\uFFFD') < 0 ? text : bytes.getBytes();
  }

  /**
   * Decodes an INT96 timestamp, as Impala, Hive and Spark write it. It consists of the nanoseconds
   * of the day and a Julian day.
   *
   * <p>For very late dates, Spark's microsecond arithmetic overflows when it writes the value. A
   * second overflow restores the original date when Spark reads the value. This method deliberately
   * overflows in the same way, so that it reads the same dates as Spark.
   */
  private static Object impalaTime(Binary bytes) {
    var fields = bytes.toByteBuffer().order(ByteOrder.LITTLE_ENDIAN);
    long nanos = fields.getLong();
    long day = fields.getInt() - JULIAN_DAY_OF_1970;
    return TimeResolution.MICROS.instant(day * DAY_MICROS + nanos / 1_000).plusNanos(nanos % 1_000);
  }

  /**
   * Decodes a 16-bit floating-point number, which has 1 sign bit, 5 exponent bits and 10 fraction
   * bits.
   */
  private static Object half(short bits) {
    int exponent = bits >> 10 & 0x1F;
    int fraction = bits & 0x3FF;
    float size =
        exponent == 0x1F
            ? (fraction == 0 ? Float.POSITIVE_INFINITY : Float.NaN)
            : exponent == 0
                ? Math.scalb((float) fraction, -24)
                : Math.scalb((float) (fraction | 0x400), exponent - 25);
    return bits < 0 ? -size : size;
  }
}
