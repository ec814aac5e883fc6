package io.cairn.flink.adapter.task;

import java.lang.reflect.Field;
import java.time.LocalDate;
import java.util.HexFormat;
import java.util.List;
import java.util.StringJoiner;
import org.apache.flink.table.data.ArrayData;
import org.apache.flink.table.data.MapData;
import org.apache.flink.table.data.RowData;
import org.apache.flink.table.types.logical.DateType;
import org.apache.flink.table.types.logical.IntType;
import org.apache.flink.table.types.logical.LogicalType;
import org.jspecify.annotations.Nullable;

/**
 * Writes a row of Flink SQL as text, such as {@code +I[7, berlin]}. A binary row cannot do that
 * itself, because it does not know the types of its fields.
 */
final class RowText {
  private RowText() {}

  /** Returns the text of a row, with the types that its {@code RowDataSerializer} has. */
  static String of(Object row, Object serializer) {
    try {
      Field types = serializer.getClass().getDeclaredField("types"); // It has no accessor.
      types.setAccessible(true);
      RowData data = (RowData) row;
      return data.getRowKind().shortString()
          + fields(data, List.of((LogicalType[]) types.get(serializer)));
    } catch (ReflectiveOperationException e) {
      throw new LinkageError("this version of Flink hides the types of a row", e);
    }
  }

  private static String fields(RowData row, List<LogicalType> types) {
    StringJoiner text = new StringJoiner(", ", "[", "]");
    for (int i = 0; i < types.size(); i++) {
      text.add(value(RowData.createFieldGetter(types.get(i), i).getFieldOrNull(row), types.get(i)));
    }
    return text.toString();
  }

  private static String value(@Nullable Object value, LogicalType type) {
    List<LogicalType> parts = type.getChildren();
    if (value instanceof RowData row) {
      return fields(row, parts);
    }
    if (value instanceof ArrayData array) {
      StringJoiner text = new StringJoiner(", ", "[", "]");
      for (int i = 0; i < array.size(); i++) {
        text.add(element(array, i, parts.get(0)));
      }
      return text.toString();
    }
    if (value instanceof MapData map) {
      LogicalType values = parts.size() > 1 ? parts.get(1) : new IntType(); // A multiset counts.
      StringJoiner text = new StringJoiner(", ", "{", "}");
      for (int i = 0; i < map.size(); i++) {
        text.add(
            element(map.keyArray(), i, parts.get(0)) + "=" + element(map.valueArray(), i, values));
      }
      return text.toString();
    }
    if (value instanceof Integer days && type instanceof DateType) {
      return LocalDate.ofEpochDay(days).toString();
    }
    return value instanceof byte[] bytes
        ? "0x" + HexFormat.of().formatHex(bytes)
        : String.valueOf(value);
  }

  private static String element(ArrayData array, int index, LogicalType type) {
    return value(ArrayData.createElementGetter(type).getElementOrNull(array, index), type);
  }
}
