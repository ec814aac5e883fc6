package io.cairn.flink.adapter.inspect;

import io.cairn.api.bare.TableDecoder;
import java.io.IOException;
import java.lang.reflect.Field;
import java.math.BigDecimal;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.apache.flink.table.data.ArrayData;
import org.apache.flink.table.data.DecimalData;
import org.apache.flink.table.data.GenericRowData;
import org.apache.flink.table.data.MapData;
import org.apache.flink.table.data.RawValueData;
import org.apache.flink.table.data.RowData;
import org.apache.flink.table.data.StringData;
import org.apache.flink.table.data.TimestampData;
import org.apache.flink.table.types.logical.DateType;
import org.apache.flink.table.types.logical.DecimalType;
import org.apache.flink.table.types.logical.IntType;
import org.apache.flink.table.types.logical.LogicalType;
import org.apache.flink.table.types.logical.RawType;
import org.apache.flink.table.types.logical.TimeType;
import org.jspecify.annotations.Nullable;

/**
 * Converts the rows of Flink SQL to lists of ordinary values, and back. A binary row cannot do that
 * itself, because only its {@code RowDataSerializer} knows the types of its fields.
 */
public final class SqlRows {

  /** Serializers are recognized by this name, because a job without SQL may lack these classes. */
  public static final String SERIALIZER =
      "org.apache.flink.table.runtime.typeutils.RowDataSerializer";

  private final List<LogicalType> types;

  /** Takes the types from a serializer of the class {@link #SERIALIZER}. */
  public SqlRows(Object serializer) {
    try {
      Field field = serializer.getClass().getDeclaredField("types"); // It has no accessor.
      field.setAccessible(true);
      types = List.of((LogicalType[]) field.get(serializer));
    } catch (ReflectiveOperationException e) {
      throw new LinkageError("this version of Flink hides the types of a row", e);
    }
  }

  /** Returns the text of a row, such as {@code +I[7, berlin]}. */
  public String text(Object row) {
    return ((RowData) row).getRowKind().shortString() + fields(row);
  }

  String name() {
    return types.stream()
        .map(type -> type.copy(true).asSummaryString())
        .collect(Collectors.joining(", ", "ROW<", ">"));
  }

  List<@Nullable Object> fields(Object row) {
    return fields((RowData) row, types);
  }

  private static List<@Nullable Object> fields(RowData row, List<LogicalType> types) {
    List<@Nullable Object> fields = new ArrayList<>();
    for (int i = 0; i < types.size(); i++) {
      LogicalType type = types.get(i).copy(true); // An accumulator may be null against its type.
      fields.add(value(RowData.createFieldGetter(type, i).getFieldOrNull(row), type));
    }
    return fields;
  }

  private static @Nullable Object value(@Nullable Object value, LogicalType type) {
    List<LogicalType> parts = type.getChildren();
    if (value instanceof RowData row) {
      return fields(row, parts);
    }
    if (value instanceof ArrayData array) {
      return elements(array, parts.get(0));
    }
    if (value instanceof MapData map) {
      LogicalType ofValues = parts.size() > 1 ? parts.get(1) : new IntType(); // A multiset counts.
      List<@Nullable Object> keys = elements(map.keyArray(), parts.get(0));
      List<@Nullable Object> values = elements(map.valueArray(), ofValues);
      Map<String, @Nullable Object> entries = new LinkedHashMap<>();
      for (int i = 0; i < keys.size(); i++) {
        entries.put(String.valueOf(keys.get(i)), values.get(i));
      }
      return entries;
    }
    return scalar(value, type);
  }

  private static @Nullable Object scalar(@Nullable Object value, LogicalType type) {
    if (value instanceof Integer days && type instanceof DateType) {
      return LocalDate.ofEpochDay(days);
    } else if (value instanceof Integer millis && type instanceof TimeType) {
      return LocalTime.ofNanoOfDay(TimeUnit.MILLISECONDS.toNanos(millis));
    } else if (value instanceof DecimalData decimal) {
      return decimal.toBigDecimal();
    } else if (value instanceof byte[] bytes) {
      return "0x" + HexFormat.of().formatHex(bytes);
    } else if (value instanceof RawValueData<?> raw && type instanceof RawType<?> known) {
      return objectOf(raw, known);
    }
    return value == null || value instanceof Number || value instanceof Boolean
        ? value
        : value.toString();
  }

  @SuppressWarnings("unchecked") // The value is of this type.
  private static <T> T objectOf(RawValueData<?> raw, RawType<T> type) {
    return ((RawValueData<T>) raw).toObject(type.getTypeSerializer());
  }

  private static List<@Nullable Object> elements(ArrayData array, LogicalType type) {
    List<@Nullable Object> elements = new ArrayList<>();
    for (int i = 0; i < array.size(); i++) {
      elements.add(value(ArrayData.createElementGetter(type).getElementOrNull(array, i), type));
    }
    return elements;
  }

  /** Returns the row that a person has typed. */
  Object parse(TableDecoder.Typed typed) throws IOException {
    GenericRowData row = new GenericRowData(types.size());
    List<TableDecoder.Typed> fields = typed.fields(types.size());
    for (int i = 0; i < types.size(); i++) {
      row.setField(
          i, internal(fields.get(i).as(types.get(i).getDefaultConversion()), types.get(i)));
    }
    return row;
  }

  private static @Nullable Object internal(@Nullable Object value, LogicalType type) {
    if (value instanceof String text) {
      return StringData.fromString(text);
    } else if (value instanceof BigDecimal number && type instanceof DecimalType decimal) {
      return DecimalData.fromBigDecimal(number, decimal.getPrecision(), decimal.getScale());
    } else if (value instanceof LocalDate day) {
      return Math.toIntExact(day.toEpochDay());
    } else if (value instanceof LocalTime time) {
      return (int) TimeUnit.NANOSECONDS.toMillis(time.toNanoOfDay());
    } else if (value instanceof LocalDateTime time) {
      return TimestampData.fromLocalDateTime(time);
    }
    return value instanceof Instant time ? TimestampData.fromInstant(time) : value;
  }
}
