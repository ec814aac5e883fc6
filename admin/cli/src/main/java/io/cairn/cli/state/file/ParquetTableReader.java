package io.cairn.cli.state.file;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.BooleanNode;
import com.fasterxml.jackson.databind.node.DoubleNode;
import com.fasterxml.jackson.databind.node.FloatNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.LongNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import io.cairn.cli.terminal.Words;
import io.cairn.formats.binary.UnreadableFile;
import io.cairn.formats.parquet.ParquetFile;
import io.cairn.formats.parquet.ParquetScalars;
import io.cairn.statereader.values.BadValueException;
import io.cairn.statereader.values.JsonText;
import io.cairn.storage.blob.BlobInput;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.UUID;
import java.util.function.Function;
import java.util.function.LongConsumer;
import org.apache.parquet.example.data.Group;
import org.apache.parquet.example.data.simple.convert.GroupRecordConverter;
import org.apache.parquet.hadoop.ParquetFileReader;
import org.apache.parquet.hadoop.metadata.BlockMetaData;
import org.apache.parquet.io.ColumnIOFactory;
import org.apache.parquet.io.RecordReader;
import org.apache.parquet.io.api.Binary;
import org.apache.parquet.schema.GroupType;
import org.apache.parquet.schema.LogicalTypeAnnotation;
import org.apache.parquet.schema.MessageType;
import org.apache.parquet.schema.PrimitiveType;
import org.apache.parquet.schema.Type;
import org.jspecify.annotations.Nullable;

/** Reads the rows of a Parquet file as JSON, by the file's own schema. */
final class ParquetTableReader {
  /** A row group is in memory while it is read, and the command has 512 MiB. */
  private static final long MAX_GROUP_BYTES = 192L << 20;

  private ParquetTableReader() {}

  /** Reads one occurrence of a field of a group. */
  private interface Reading {
    JsonNode of(Group parent, int field, int index);
  }

  static void read(BlobInput bytes, FileKind.RowVisitor visitor, LongConsumer progress)
      throws IOException {
    long number = 0;
    try (ParquetFileReader file = ParquetFile.reader(bytes)) {
      MessageType schema = file.getFileMetaData().getSchema();
      Function<Group, JsonNode> rows = fields(schema);
      for (BlockMetaData group : file.getRowGroups()) {
        if (group.getCompressedSize() > MAX_GROUP_BYTES) {
          throw new IOException(
              "it has a row group of %s, and at most %s can be read; write it with smaller groups"
                  .formatted(Words.bytes(group.getCompressedSize()), Words.bytes(MAX_GROUP_BYTES)));
        }
        if (group.getRowCount() > 0) {
          RecordReader<Group> records =
              new ColumnIOFactory()
                  .getColumnIO(schema)
                  .getRecordReader(
                      file.readRowGroup(group.getOrdinal()), new GroupRecordConverter(schema));
          for (long left = group.getRowCount(); left > 0; left--) {
            visitor.visit(rows.apply(records.read()), ++number);
          }
        }
        progress.accept(group.getCompressedSize());
      }
    } catch (BadValueException e) {
      throw FileKind.refusal("row " + number, e);
    } catch (RuntimeException e) {
      throw new IOException(UnreadableFile.refusal(bytes, "Parquet", "PAR1", e), e);
    }
  }

  private static Function<Group, JsonNode> fields(GroupType type) {
    List<Reading> readings = type.getFields().stream().map(ParquetTableReader::reading).toList();
    return group -> {
      ObjectNode object = JsonNodeFactory.instance.objectNode();
      for (int field = 0; field < readings.size(); field++) {
        Reading reading = readings.get(field);
        int count = group.getFieldRepetitionCount(field);
        if (type.getType(field).isRepetition(Type.Repetition.REPEATED)) {
          ArrayNode array = object.putArray(type.getFieldName(field));
          for (int index = 0; index < count; index++) {
            array.add(reading.of(group, field, index));
          }
        } else {
          object.set(type.getFieldName(field), count == 0 ? null : reading.of(group, field, 0));
        }
      }
      return object;
    };
  }

  private static Reading reading(Type type) {
    if (type.isPrimitive()) {
      return scalar(type.asPrimitiveType());
    }
    GroupType group = type.asGroupType();
    Function<Group, JsonNode> fields = fields(group);
    if (group.getLogicalTypeAnnotation() == null
        || !group.getType(0).isRepetition(Type.Repetition.REPEATED)) {
      return (parent, field, index) -> fields.apply(parent.getGroup(field, index));
    }
    // A list or a map has one repeated field. In a list, that is a group around the element.
    Type repeated = group.getType(0);
    boolean wrapped = !repeated.isPrimitive() && repeated.asGroupType().getFieldCount() == 1;
    return (parent, field, index) -> {
      ArrayNode elements = JsonNodeFactory.instance.arrayNode();
      for (JsonNode one : fields.apply(parent.getGroup(field, index)).path(repeated.getName())) {
        elements.add(wrapped ? one.iterator().next() : one);
      }
      return elements;
    };
  }

  private static Reading scalar(PrimitiveType type) {
    ParquetScalars meaning = ParquetScalars.of(type, null);
    LogicalTypeAnnotation logical = type.getLogicalTypeAnnotation();
    return switch (type.getPrimitiveTypeName()) {
      case BOOLEAN -> (group, field, i) -> BooleanNode.valueOf(group.getBoolean(field, i));
      case FLOAT -> (group, field, i) -> FloatNode.valueOf(group.getFloat(field, i));
      case DOUBLE -> (group, field, i) -> DoubleNode.valueOf(group.getDouble(field, i));
      case INT32 -> (group, field, i) -> json(meaning.number().apply(group.getInteger(field, i)));
      case INT64 -> (group, field, i) -> json(meaning.number().apply(group.getLong(field, i)));
      case INT96 -> (group, field, i) -> json(meaning.bytes().apply(group.getInt96(field, i)));
      case BINARY, FIXED_LEN_BYTE_ARRAY ->
          (group, field, i) -> binary(group.getBinary(field, i), logical, meaning);
    };
  }

  private static JsonNode binary(
      Binary bytes, @Nullable LogicalTypeAnnotation logical, ParquetScalars meaning) {
    if (LogicalTypeAnnotation.stringType().equals(logical)) {
      return TextNode.valueOf(bytes.toStringUsingUTF8());
    } else if (LogicalTypeAnnotation.uuidType().equals(logical)) {
      ByteBuffer halves = bytes.toByteBuffer();
      return json(new UUID(halves.getLong(), halves.getLong()));
    }
    return json(meaning.bytes().apply(bytes));
  }

  private static JsonNode json(Object value) {
    if (value instanceof Long number) {
      return LongNode.valueOf(number);
    }
    return value instanceof byte[] bytes ? JsonText.hex(bytes) : TextNode.valueOf(value.toString());
  }
}
