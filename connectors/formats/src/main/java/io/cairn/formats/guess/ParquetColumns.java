package io.cairn.formats.guess;

import io.cairn.formats.mapping.MapType;
import io.cairn.formats.mapping.RecordType;
import io.cairn.formats.mapping.ScalarTypes;
import io.cairn.formats.mapping.SequenceType;
import io.cairn.formats.mapping.ValueType;
import io.cairn.formats.parquet.LegacyTypes;
import io.cairn.formats.parquet.ParquetInput;
import java.lang.invoke.MethodType;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.UUID;
import org.apache.parquet.schema.GroupType;
import org.apache.parquet.schema.LogicalTypeAnnotation;
import org.apache.parquet.schema.LogicalTypeAnnotation.IntLogicalTypeAnnotation;
import org.apache.parquet.schema.LogicalTypeAnnotation.TimestampLogicalTypeAnnotation;
import org.apache.parquet.schema.PrimitiveType;
import org.apache.parquet.schema.Type;
import org.jspecify.annotations.Nullable;

/**
 * Derives a record type from a Parquet schema, choosing Java types that can hold every value of
 * each column.
 *
 * @param legacy the Java classes of the columns, as listed in the file's metadata. Only files that
 *     Cairn 0.2.0 wrote have this list.
 * @param unmarked the class for binary columns without a logical type. Older programs store text in
 *     such columns.
 */
record ParquetColumns(LegacyTypes legacy, Class<?> unmarked) {

  RecordType of(GroupType group, String path) {
    Map<String, ValueType> columns = new LinkedHashMap<>();
    for (Type field : group.getFields()) {
      columns.put(field.getName(), field(field, path + "." + field.getName()));
    }
    return Row.type(columns);
  }

  private ValueType field(Type field, String path) {
    boolean repeated = field.isRepetition(Type.Repetition.REPEATED);
    ValueType value = value(field, path);
    return repeated ? SequenceType.listOf(value) : value;
  }

  private ValueType value(Type field, String path) {
    if (field.isPrimitive()) {
      Class<?> type = type(field.asPrimitiveType(), legacy.of(path));
      return ScalarTypes.known(
          field.isRepetition(Type.Repetition.REQUIRED)
              ? MethodType.methodType(type).unwrap().returnType()
              : type);
    }
    GroupType group = field.asGroupType();
    boolean one =
        group.getFieldCount() == 1 && group.getType(0).isRepetition(Type.Repetition.REPEATED);
    LogicalTypeAnnotation meaning = group.getLogicalTypeAnnotation();
    if (one && meaning instanceof LogicalTypeAnnotation.ListLogicalTypeAnnotation) {
      Type repeated = group.getType(0);
      return SequenceType.listOf(
          ParquetInput.isElement(group, repeated)
              ? value(repeated, path)
              : field(repeated.asGroupType().getType(0), path));
    }
    if (one && meaning != null && !group.getType(0).isPrimitive()) {
      GroupType entry = group.getType(0).asGroupType();
      ValueType key = field(entry.getType(0), path);
      // A map without a value column is a set, and its values are read as null.
      boolean isSet = entry.getFieldCount() == 1;
      return MapType.of(
          key, isSet ? ScalarTypes.known(String.class) : field(entry.getType(1), path));
    }
    return of(group, path);
  }

  private Class<?> type(PrimitiveType column, @Nullable String legacy) {
    LogicalTypeAnnotation meaning = column.getLogicalTypeAnnotation();
    if (meaning == null || legacy != null) {
      return ScalarTypes.named(String.valueOf(legacy), plain(column));
    }
    if (meaning instanceof LogicalTypeAnnotation.DecimalLogicalTypeAnnotation) {
      return BigDecimal.class;
    } else if (meaning instanceof LogicalTypeAnnotation.DateLogicalTypeAnnotation) {
      return LocalDate.class;
    } else if (meaning instanceof LogicalTypeAnnotation.TimeLogicalTypeAnnotation) {
      return LocalTime.class;
    } else if (meaning instanceof TimestampLogicalTypeAnnotation time) {
      return time.isAdjustedToUTC() ? Instant.class : LocalDateTime.class;
    } else if (meaning instanceof LogicalTypeAnnotation.UUIDLogicalTypeAnnotation) {
      return UUID.class;
    } else if (meaning instanceof LogicalTypeAnnotation.Float16LogicalTypeAnnotation) {
      return Float.class;
    } else if (meaning instanceof IntLogicalTypeAnnotation whole && !whole.isSigned()) {
      return whole.getBitWidth() == Long.SIZE
          ? BigInteger.class
          : whole.getBitWidth() == Integer.SIZE ? Long.class : Integer.class;
    }
    boolean isText =
        meaning instanceof LogicalTypeAnnotation.StringLogicalTypeAnnotation
            || meaning instanceof LogicalTypeAnnotation.EnumLogicalTypeAnnotation
            || meaning instanceof LogicalTypeAnnotation.JsonLogicalTypeAnnotation
            || meaning instanceof LogicalTypeAnnotation.IntervalLogicalTypeAnnotation;
    return isText ? String.class : plain(column);
  }

  private Class<?> plain(PrimitiveType column) {
    return switch (column.getPrimitiveTypeName()) {
      case BOOLEAN -> Boolean.class;
      case INT32 -> Integer.class;
      case INT64 -> Long.class;
      case INT96 -> Instant.class;
      case FLOAT -> Float.class;
      case DOUBLE -> Double.class;
      case BINARY -> column.getLogicalTypeAnnotation() == null ? unmarked : byte[].class;
      case FIXED_LEN_BYTE_ARRAY -> byte[].class;
    };
  }
}
