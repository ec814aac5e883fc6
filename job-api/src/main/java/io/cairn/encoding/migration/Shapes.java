package io.cairn.encoding.migration;

import io.cairn.api.Internal;
import io.cairn.encoding.schema.Schema;
import io.cairn.encoding.schema.Schema.Component;
import io.cairn.encoding.schema.Schema.EnumType;
import io.cairn.encoding.schema.Schema.Plain;
import io.cairn.encoding.schema.Schema.ProtobufType;
import io.cairn.encoding.schema.Schema.RecordType;
import io.cairn.encoding.schema.SchemaEvolution;
import java.util.List;
import java.util.stream.Collectors;

/** Compares schemas without the names of their classes, which a copy of an old class changes. */
@Internal
public final class Shapes {
  private Shapes() {}

  /** Returns whether a type is the one with which values were stored, apart from class names. */
  public static boolean areSame(Schema stored, Schema type) {
    Schema one = unnamed(stored);
    Schema other = unnamed(type);
    // The stored schema of a protobuf message also has the fields that were removed earlier.
    return SchemaEvolution.difference(one, other).isEmpty()
        && SchemaEvolution.merged(one, other).equals(one);
  }

  private static Schema unnamed(Schema schema) {
    if (schema instanceof RecordType record) {
      List<Component> components =
          record.components().stream()
              .map(each -> new Component(each.name(), unnamed(each.type())))
              .toList();
      return new RecordType("", components);
    }
    if (schema instanceof Plain plain) {
      List<Schema> arguments = plain.arguments().stream().map(Shapes::unnamed).toList();
      return new Plain(plain.word(), plain.brackets(), arguments);
    }
    return schema instanceof EnumType type ? new EnumType("", type.constants()) : schema;
  }

  /** Returns a short name of a type, for messages. */
  static String title(Schema schema) {
    if (schema instanceof Plain plain && !plain.arguments().isEmpty()) {
      return plain.arguments().stream()
          .map(Shapes::title)
          .collect(Collectors.joining(",", plain.word() + "(", ")"));
    }
    if (schema instanceof RecordType record) {
      return record.name();
    }
    if (schema instanceof ProtobufType message) {
      return message.root();
    }
    return schema instanceof EnumType type ? type.name() : schema.text();
  }
}
