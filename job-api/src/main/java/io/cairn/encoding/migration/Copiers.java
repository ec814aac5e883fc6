package io.cairn.encoding.migration;

import io.cairn.encoding.migration.Conversion.Copy;
import io.cairn.encoding.migration.Conversion.Field;
import io.cairn.encoding.schema.Schema;
import io.cairn.encoding.schema.Schema.Plain;
import io.cairn.encoding.schema.Schema.RecordType;
import io.cairn.encoding.typed.DeclaredType;
import io.cairn.encoding.typed.Lengths;
import io.cairn.encoding.typed.OwnSerializer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Makes the converters that find the end of a value, and copy its bytes as they are. */
final class Copiers {
  private final Map<Schema, OwnSerializer> custom = new HashMap<>();

  /** Collects the custom serializers of a type, which is null without the job's code. */
  Copiers(@Nullable DeclaredType root) {
    if (root != null) {
      collect(root);
    }
  }

  private void collect(DeclaredType root) {
    for (DeclaredType type : root.all()) {
      if (type.serializer() != null) {
        custom.putIfAbsent(type.schema(), type.serializer());
      }
      type.members().others().forEach(this::collect);
      type.migrations().forEach(migration -> collect(migration.from()));
    }
  }

  /** Returns whether the length of a type's values is written in another way within a record. */
  static boolean isText(Schema schema) {
    return schema.text().equals("string") || schema.text().equals("bytes");
  }

  Converter of(Copy copy, boolean inRecord) throws MissingCodeException {
    return copy.isOpaque() && custom.containsKey(copy.schema())
        ? ofCustom(copy.schema())
        : of(copy.schema(), inRecord);
  }

  private Converter ofCustom(Schema schema) throws MissingCodeException {
    OwnSerializer serializer = custom.get(schema);
    if (serializer == null) {
      throw new MissingCodeException(MissingCodeException.serializer(schema));
    }
    return (in, out) -> {
      int start = in.position();
      var unused = serializer.read(in);
      in.copySince(start, out);
    };
  }

  private Converter of(Schema schema, boolean inRecord) throws MissingCodeException {
    if (schema instanceof RecordType record) {
      List<Converter> components = components(record);
      return (in, out) -> {
        RecordConverter.Header header = RecordConverter.Header.read(in, components.size());
        header.write(out);
        for (int i = 0; i < header.components(); i++) {
          if (!header.nulls().get(i)) {
            components.get(i).convert(in, out);
          }
        }
      };
    }
    if (schema instanceof Schema.EnumType) {
      return (in, out) -> Lengths.write(Lengths.read(in), out);
    }
    if (!(schema instanceof Plain plain)) {
      return sized(0); // a protobuf message
    }
    Converter known =
        plain.arguments().isEmpty() ? scalar(plain.word(), inRecord) : container(plain, inRecord);
    return known == null ? ofCustom(schema) : known;
  }

  private List<Converter> components(RecordType record) throws MissingCodeException {
    List<Converter> components = new ArrayList<>();
    for (Schema.Component component : record.components()) {
      components.add(of(component.type(), true));
    }
    return components;
  }

  Converter ofChange(Schema row) throws MissingCodeException {
    if (!(row instanceof RecordType record)) {
      throw new MissingCodeException(MissingCodeException.serializer(row));
    }
    List<Field> fields = new ArrayList<>();
    for (Schema.Component component : record.components()) {
      fields.add(new Field(fields.size(), "", new Copy(component.type(), false)));
    }
    List<Converter> components = components(record);
    return new RecordConverter(fields, components, components)::convertChange;
  }

  private @Nullable Converter container(Plain plain, boolean inRecord) throws MissingCodeException {
    if (plain.word().equals("change")) {
      return ofChange(plain.arguments().get(0));
    }
    Frame frame = Frame.of(plain.word(), inRecord);
    if (frame == null) {
      return null;
    }
    List<Converter> arguments = new ArrayList<>();
    for (Schema argument : plain.arguments()) {
      arguments.add(of(argument, inRecord));
    }
    return frame.around(arguments);
  }

  private static @Nullable Converter scalar(String word, boolean inRecord) {
    return switch (word) {
      case "boolean", "byte" -> fixed(1);
      case "short", "char" -> fixed(2);
      case "int", "float" -> fixed(4);
      case "long", "double", "date", "time" -> fixed(8);
      case "instant", "duration" -> fixed(12);
      case "uuid", "datetime" -> fixed(16);
      case "offsetdatetime" -> fixed(20);
      case "zoneddatetime" ->
          (in, out) -> {
            Frame.copy(20, in, out);
            out.writeUTF(in.readUTF());
          };
      case "biginteger" -> sized(0);
      case "bigdecimal" -> sized(Integer.BYTES);
      case "string", "bytes" ->
          inRecord
              ? sized(0)
              : (in, out) -> {
                int length = in.readInt();
                out.writeInt(length);
                Frame.copy(length, in, out);
              };
      default -> null;
    };
  }

  private static Converter fixed(int length) {
    return (in, out) -> Frame.copy(length, in, out);
  }

  /** Copies a header, a varint, and as many bytes as the varint says. */
  private static Converter sized(int headerBytes) {
    return (in, out) -> {
      int start = in.position();
      in.skipFully(headerBytes);
      in.skipFully(Lengths.read(in));
      in.copySince(start, out);
    };
  }
}
