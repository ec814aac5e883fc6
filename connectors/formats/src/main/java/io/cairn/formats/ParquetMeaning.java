package io.cairn.formats;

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
 * What the values of a column mean by the type that the file gives it. What cannot mean that stays
 * as it is, and is told of where the record wants it. Immutable.
 */
record ParquetMeaning(LongFunction<Object> number, Function<Binary, Object> bytes) {
  private static final long JULIAN_DAY_OF_1970 = 2_440_588;
  private static final long DAY_MICROS = 86_400_000_000L;
  private static final long HIGHEST_BIT = Long.MIN_VALUE;

  /**
   * That of a column.
   *
   * @param earlier the class that 0.2.0 has named; null: none
   */
  static ParquetMeaning of(PrimitiveType type, @Nullable String earlier) {
    LogicalTypeAnnotation logical = type.getLogicalTypeAnnotation();
    if (type.getPrimitiveTypeName() == PrimitiveType.PrimitiveTypeName.INT96) {
      return new ParquetMeaning(number -> number, ParquetMeaning::impalaTime);
    }
    if (logical instanceof DecimalLogicalTypeAnnotation decimal) {
      int precision = decimal.getPrecision();
      int scale = decimal.getScale();
      return new ParquetMeaning(
          number -> DecimalForm.number(BigInteger.valueOf(number), precision, scale),
          bytes ->
              bytes.length() == 0
                  ? bytes.getBytes()
                  : DecimalForm.number(new BigInteger(bytes.getBytes()), precision, scale));
    }
    LongFunction<Object> number =
        logical == null
            ? AvroMeaning.counted(String.valueOf(earlier))
            : number(logical, type.getPrimitiveTypeName());
    return new ParquetMeaning(guarded(number), bytes(logical));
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
      Ticks unit = ticks(time.getUnit());
      return time.isAdjustedToUTC()
          ? unit::instant
          : count -> LocalDateTime.ofInstant(unit.instant(count), ZoneOffset.UTC);
    }
    if (logical instanceof IntLogicalTypeAnnotation whole && !whole.isSigned()) {
      return physical == PrimitiveType.PrimitiveTypeName.INT32
          ? number -> number & 0xFFFF_FFFFL
          : ParquetMeaning::unsigned;
    }
    return logical instanceof LogicalTypeAnnotation.DateLogicalTypeAnnotation
        ? AvroMeaning.counted("date")
        : number -> number;
  }

  private static Object unsigned(long number) {
    return number >= 0
        ? (Object) number
        : BigInteger.valueOf(number ^ HIGHEST_BIT).setBit(Long.SIZE - 1);
  }

  private static Ticks ticks(LogicalTypeAnnotation.TimeUnit unit) {
    return switch (unit) {
      case MILLIS -> Ticks.MILLIS;
      case MICROS -> Ticks.MICROS;
      case NANOS -> Ticks.NANOS;
    };
  }

  private static Function<Binary, Object> bytes(@Nullable LogicalTypeAnnotation logical) {
    if (logical instanceof LogicalTypeAnnotation.StringLogicalTypeAnnotation
        || logical instanceof LogicalTypeAnnotation.EnumLogicalTypeAnnotation
        || logical instanceof LogicalTypeAnnotation.JsonLogicalTypeAnnotation) {
      return ParquetMeaning::text;
    }
    if (logical instanceof LogicalTypeAnnotation.Float16LogicalTypeAnnotation) {
      return bytes -> half(bytes.toByteBuffer().order(ByteOrder.LITTLE_ENDIAN).getShort());
    }
    return logical instanceof LogicalTypeAnnotation.IntervalLogicalTypeAnnotation
        ? bytes -> AvroMeaning.interval(bytes.getBytes())
        : Binary::getBytes;
  }

  /** Bytes that are no UTF-8 stay bytes. */
  private static Object text(Binary bytes) {
    String text = bytes.toStringUsingUTF8();
    return text.indexOf('\uFFFD') < 0 ? text : bytes.getBytes();
  }

  /**
   * Nanoseconds of a day, and the day: as Impala, Hive and Spark have written times. Spark lets
   * late days overflow when it writes them as microseconds, and when it reads them.
   */
  private static Object impalaTime(Binary bytes) {
    var parts = bytes.toByteBuffer().order(ByteOrder.LITTLE_ENDIAN);
    long nanos = parts.getLong();
    long day = parts.getInt() - JULIAN_DAY_OF_1970;
    return Ticks.MICROS.instant(day * DAY_MICROS + nanos / 1_000).plusNanos(nanos % 1_000);
  }

  /** A floating-point number of 16 bits: 1 for its sign, 5 for its exponent. */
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
