package io.cairn.statereader.values;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.BooleanNode;
import com.fasterxml.jackson.databind.node.DoubleNode;
import com.fasterxml.jackson.databind.node.FloatNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.LongNode;
import com.fasterxml.jackson.databind.node.NullNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import com.google.protobuf.ByteString;
import com.google.protobuf.DescriptorProtos.DescriptorProto;
import com.google.protobuf.DescriptorProtos.FieldDescriptorProto;
import com.google.protobuf.DescriptorProtos.FileDescriptorProto;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.DescriptorValidationException;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Descriptors.FileDescriptor;
import com.google.protobuf.DynamicMessage;
import io.cairn.encoding.bytes.DeclaredBytes;
import io.cairn.encoding.schema.Schema;
import java.io.IOException;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;

/**
 * The form of a protobuf message. A recorded schema has the numbers of fields but not their names,
 * so field 3 is called {@code field_3}. An enum is shown as its number, and an unset field as null.
 */
final class ProtobufForms {
  private ProtobufForms() {}

  static Form of(Schema.ProtobufType schema) {
    Descriptor type = descriptor(schema);
    return new Form(
        shape(type, new HashSet<>()),
        in ->
            show(DynamicMessage.parseFrom(type, DeclaredBytes.read(in, Composites.readVarint(in)))),
        (value, out) -> {
          byte[] bytes = parse(type, value).toByteArray();
          Composites.writeVarint(bytes.length, out);
          out.write(bytes);
        });
  }

  private static Descriptor descriptor(Schema.ProtobufType schema) {
    List<String> names = List.copyOf(schema.types().keySet());
    FileDescriptorProto.Builder file = FileDescriptorProto.newBuilder().setName("stored.proto");
    for (var type : schema.types().entrySet()) {
      DescriptorProto.Builder message = file.addMessageTypeBuilder();
      message.setName("M" + names.indexOf(type.getKey()));
      type.getValue().forEach((number, field) -> message.addField(field(number, field, names)));
    }
    try {
      return FileDescriptor.buildFrom(file.build(), new FileDescriptor[0])
          .findMessageTypeByName("M" + names.indexOf(schema.root()));
    } catch (DescriptorValidationException e) {
      throw new IllegalArgumentException(e);
    }
  }

  private static FieldDescriptorProto field(int number, Schema.Field field, List<String> names) {
    String kind = field.kind().equals("enum") ? "int32" : field.kind();
    boolean repeated = field.label().equals("repeated") || field.label().equals("map");
    FieldDescriptorProto.Builder built =
        FieldDescriptorProto.newBuilder()
            .setName("field_" + number)
            .setNumber(number)
            .setType(FieldDescriptorProto.Type.valueOf("TYPE_" + kind.toUpperCase(Locale.ROOT)))
            .setLabel(
                repeated
                    ? FieldDescriptorProto.Label.LABEL_REPEATED
                    : FieldDescriptorProto.Label.LABEL_OPTIONAL);
    if (!field.message().isEmpty()) {
      built.setTypeName(".M" + names.indexOf(field.message()));
    } else if (repeated && !kind.equals("string") && !kind.equals("bytes")) {
      built.getOptionsBuilder().setPacked(true);
    }
    return built.build();
  }

  private static Shape shape(Descriptor type, Set<Descriptor> around) {
    if (type.getFields().isEmpty() || !around.add(type)) {
      return Shape.Scalar.JSON;
    }
    Map<String, Shape> fields = new LinkedHashMap<>();
    for (FieldDescriptor field : type.getFields()) {
      Shape one = isMessage(field) ? shape(field.getMessageType(), around) : scalar(field).shape();
      fields.put(field.getName(), field.isRepeated() ? new Shape.ListOf(one) : one);
    }
    around.remove(type);
    return new Shape.Struct(fields);
  }

  private static boolean isMessage(FieldDescriptor field) {
    return field.getJavaType() == FieldDescriptor.JavaType.MESSAGE;
  }

  private static Form scalar(FieldDescriptor field) {
    String type = field.getJavaType().name().toLowerCase(Locale.ROOT);
    return Scalars.of(type.equals("byte_string") ? "bytes" : type);
  }

  private static JsonNode show(DynamicMessage message) {
    ObjectNode object = JsonNodeFactory.instance.objectNode();
    for (FieldDescriptor field : message.getDescriptorForType().getFields()) {
      if (field.isRepeated()) {
        ArrayNode array = object.putArray(field.getName());
        ((List<?>) message.getField(field)).forEach(each -> array.add(showValue(each)));
      } else {
        object.set(
            field.getName(),
            message.hasField(field) ? showValue(message.getField(field)) : NullNode.instance);
      }
    }
    return object;
  }

  private static JsonNode showValue(Object value) {
    if (value instanceof DynamicMessage message) {
      return show(message);
    } else if (value instanceof ByteString bytes) {
      return JsonText.hex(bytes.toByteArray());
    } else if (value instanceof Boolean truth) {
      return BooleanNode.valueOf(truth);
    } else if (value instanceof Float number) {
      return FloatNode.valueOf(number);
    } else if (value instanceof Double number) {
      return DoubleNode.valueOf(number);
    }
    return value instanceof Number number
        ? LongNode.valueOf(number.longValue())
        : TextNode.valueOf(value.toString());
  }

  private static DynamicMessage parse(Descriptor type, JsonNode value) throws IOException {
    JsonNode object =
        JsonText.fields(value, type.getFields().stream().map(FieldDescriptor::getName).toList());
    DynamicMessage.Builder message = DynamicMessage.newBuilder(type);
    for (FieldDescriptor field : type.getFields()) {
      JsonNode given = object.path(field.getName());
      try {
        if (!JsonText.isEmpty(given) && field.isRepeated()) {
          for (JsonNode each : Composites.array(given)) {
            message.addRepeatedField(field, parseValue(field, each));
          }
        } else if (!JsonText.isEmpty(given)) {
          message.setField(field, parseValue(field, given));
        }
      } catch (BadValueException e) {
        throw e.within(field.getName());
      }
    }
    return message.build();
  }

  private static Object parseValue(FieldDescriptor field, JsonNode value) throws IOException {
    if (isMessage(field)) {
      return parse(field.getMessageType(), value);
    }
    JsonNode checked = scalar(field).readAll(scalar(field).bytesOf(value));
    return switch (field.getJavaType()) {
      case BOOLEAN -> checked.booleanValue();
      case STRING -> checked.asText();
      case BYTE_STRING -> ByteString.copyFrom(JsonText.bytes(checked));
      default -> checked.numberValue();
    };
  }
}
