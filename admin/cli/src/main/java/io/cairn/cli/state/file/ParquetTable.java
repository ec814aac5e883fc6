package io.cairn.cli.state.file;

import static org.apache.parquet.schema.LogicalTypeAnnotation.TimeUnit.MICROS;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import io.cairn.api.files.RecordWriter;
import io.cairn.formats.mapping.TimeResolution;
import io.cairn.formats.parquet.ParquetGroups;
import io.cairn.statereader.values.JsonText;
import io.cairn.statereader.values.Shape;
import io.cairn.statereader.values.TimeNode;
import java.io.IOException;
import java.io.OutputStream;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.UUID;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import org.apache.parquet.io.api.Binary;
import org.apache.parquet.io.api.RecordConsumer;
import org.apache.parquet.schema.GroupType;
import org.apache.parquet.schema.LogicalTypeAnnotation;
import org.apache.parquet.schema.MessageType;
import org.apache.parquet.schema.PrimitiveType.PrimitiveTypeName;
import org.apache.parquet.schema.Type;
import org.apache.parquet.schema.Types;

/**
 * Derives a Parquet schema from the type of a table's rows, and writes such rows. All columns are
 * optional. A decimal is text, because its scale may differ from one value to the next.
 */
final class ParquetTable {
  private static final int UUID_BYTES = 16;

  private ParquetTable() {}

  private record Column(Type type, BiConsumer<JsonNode, RecordConsumer> value) {
    void writeField(int index, JsonNode field, RecordConsumer out) {
      if (!JsonText.isEmpty(field)) {
        out.startField(type.getName(), index);
        value.accept(field, out);
        out.endField(type.getName(), index);
      }
    }
  }

  static RecordWriter<ObjectNode> writer(Shape.Struct shape, OutputStream bytes)
      throws IOException {
    List<Column> columns = columns(shape);
    MessageType schema = new MessageType("state", columns.stream().map(Column::type).toList());
    return new ParquetGroups<>(
        schema, (row, out) -> writeFields(columns, row, out), bytes, Integer.MAX_VALUE);
  }

  private static List<Column> columns(Shape.Struct shape) {
    List<Column> columns = new ArrayList<>();
    shape.fields().forEach((name, field) -> columns.add(column(name, field)));
    return columns;
  }

  private static void writeFields(List<Column> columns, JsonNode object, RecordConsumer out) {
    for (int i = 0; i < columns.size(); i++) {
      columns.get(i).writeField(i, object.path(columns.get(i).type().getName()), out);
    }
  }

  private static Column column(String name, Shape shape) {
    if (shape instanceof Shape.Struct struct) {
      List<Column> fields = columns(struct);
      return new Column(
          new GroupType(Type.Repetition.OPTIONAL, name, fields.stream().map(Column::type).toList()),
          (value, out) -> {
            out.startGroup();
            writeFields(fields, value, out);
            out.endGroup();
          });
    } else if (shape instanceof Shape.ListOf list) {
      Column element = column("element", list.element());
      return new Column(
          Types.optionalList().element(element.type()).named(name),
          (value, out) -> writeAll("list", value, out, one -> element.writeField(0, one, out)));
    } else if (shape instanceof Shape.MapOf map) {
      return map(name, column("value", map.value()));
    }
    return scalar(name, (Shape.Scalar) shape);
  }

  private static Column map(String name, Column values) {
    Type text =
        Types.required(PrimitiveTypeName.BINARY)
            .as(LogicalTypeAnnotation.stringType())
            .named("key");
    Column keys = new Column(text, ParquetTable::writeText);
    return new Column(
        Types.optionalMap().key(text).value(values.type()).named(name),
        (value, out) ->
            writeAll(
                "key_value",
                value.properties(),
                out,
                entry -> {
                  keys.writeField(0, TextNode.valueOf(entry.getKey()), out);
                  values.writeField(1, entry.getValue(), out);
                }));
  }

  private static <T> void writeAll(
      String name, Iterable<T> elements, RecordConsumer out, Consumer<T> fields) {
    out.startGroup();
    if (elements.iterator().hasNext()) {
      out.startField(name, 0);
      for (T element : elements) {
        out.startGroup();
        fields.accept(element);
        out.endGroup();
      }
      out.endField(name, 0);
    }
    out.endGroup();
  }

  private static Column scalar(String name, Shape.Scalar shape) {
    Function<PrimitiveTypeName, Type> plain = type -> Types.optional(type).named(name);
    return switch (shape) {
      case BOOLEAN ->
          new Column(plain.apply(PrimitiveTypeName.BOOLEAN), (v, o) -> o.addBoolean(v.asBoolean()));
      case INT ->
          new Column(plain.apply(PrimitiveTypeName.INT32), (v, o) -> o.addInteger(v.intValue()));
      case LONG ->
          new Column(plain.apply(PrimitiveTypeName.INT64), (v, o) -> o.addLong(v.longValue()));
      case FLOAT ->
          new Column(plain.apply(PrimitiveTypeName.FLOAT), (v, o) -> o.addFloat(v.floatValue()));
      case DOUBLE ->
          new Column(plain.apply(PrimitiveTypeName.DOUBLE), (v, o) -> o.addDouble(v.doubleValue()));
      case BYTES ->
          new Column(
              plain.apply(PrimitiveTypeName.BINARY),
              (v, o) -> o.addBinary(Binary.fromConstantByteArray(JsonText.bytes(v))));
      case STRING, DECIMAL, JSON ->
          new Column(
              typed(name, PrimitiveTypeName.BINARY, LogicalTypeAnnotation.stringType()),
              ParquetTable::writeText);
      case UUID ->
          new Column(
              Types.optional(PrimitiveTypeName.FIXED_LEN_BYTE_ARRAY)
                  .length(UUID_BYTES)
                  .as(LogicalTypeAnnotation.uuidType())
                  .named(name),
              (v, o) ->
                  o.addBinary(
                      Binary.fromConstantByteArray(
                          HexFormat.of().parseHex(v.asText().replace("-", "")))));
      case DATE ->
          new Column(
              typed(name, PrimitiveTypeName.INT32, LogicalTypeAnnotation.dateType()),
              (v, o) -> o.addInteger((int) ((LocalDate) ((TimeNode) v).time()).toEpochDay()));
      case TIME -> time(name, LogicalTypeAnnotation.timeType(false, MICROS));
      case DATETIME -> time(name, LogicalTypeAnnotation.timestampType(false, MICROS));
      case INSTANT -> time(name, LogicalTypeAnnotation.timestampType(true, MICROS));
    };
  }

  private static Column time(String name, LogicalTypeAnnotation meaning) {
    return new Column(
        typed(name, PrimitiveTypeName.INT64, meaning),
        (value, out) -> out.addLong(micros(((TimeNode) value).time())));
  }

  private static long micros(Object time) {
    if (time instanceof LocalTime ofDay) {
      return TimeResolution.MICROS.of(ofDay);
    }
    return TimeResolution.MICROS.of(
        time instanceof LocalDateTime local ? local.toInstant(ZoneOffset.UTC) : (Instant) time);
  }

  private static Type typed(String name, PrimitiveTypeName type, LogicalTypeAnnotation meaning) {
    return Types.optional(type).as(meaning).named(name);
  }

  private static void writeText(JsonNode value, RecordConsumer out) {
    out.addBinary(Binary.fromString(Cells.text(value)));
  }
}
