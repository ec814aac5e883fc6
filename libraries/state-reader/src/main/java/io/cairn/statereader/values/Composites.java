package io.cairn.statereader.values;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.NullNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import io.cairn.encoding.bytes.ByteReader;
import io.cairn.encoding.bytes.ByteWriter;
import java.io.IOException;
import java.util.Arrays;
import java.util.BitSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;

/** The forms of values that consist of other values. */
final class Composites {
  /** The first byte of a record that has a null component. */
  private static final int WITH_NULLS = 255;

  private Composites() {}

  /** Returns the form of fields that follow each other without a header. */
  static Form tuple(List<String> names, List<Form> forms) {
    return new Form(
        struct(names, forms),
        in -> {
          ObjectNode object = JsonNodeFactory.instance.objectNode();
          for (int i = 0; i < forms.size(); i++) {
            object.set(names.get(i), forms.get(i).read(in));
          }
          return object;
        },
        (value, out) -> {
          JsonNode object = JsonText.fields(value, names);
          for (int i = 0; i < forms.size(); i++) {
            forms.get(i).writeField(object, names.get(i), out);
          }
        });
  }

  static Shape struct(List<String> names, List<Form> forms) {
    Map<String, Shape> fields = new LinkedHashMap<>();
    for (int i = 0; i < forms.size(); i++) {
      fields.put(names.get(i), forms.get(i).shape());
    }
    return fields.isEmpty() ? Shape.Scalar.JSON : new Shape.Struct(fields);
  }

  /** Returns the form of a Java record. Components that an older version lacked are null. */
  static Form record(
      List<String> names, List<Form> forms, BitSet optional, BooleanSupplier allowsNull) {
    return new Form(
        struct(names, forms),
        in -> readRecord(names, forms, in),
        (value, out) -> {
          JsonNode object = JsonText.fields(value, names);
          BitSet nulls = new BitSet();
          for (int i = optional.nextClearBit(0);
              i < names.size();
              i = optional.nextClearBit(i + 1)) {
            if (!object.has(names.get(i))) {
              throw new BadValueException("it is missing").within(names.get(i));
            }
            JsonNode given = object.get(names.get(i));
            boolean emptyText =
                JsonText.isBlank(given) && !allowsNull.getAsBoolean() && mayBeBlank(forms.get(i));
            nulls.set(i, given.isNull() && !emptyText);
            if (nulls.get(i) && !allowsNull.getAsBoolean() && !JsonText.isStoredNull(given)) {
              throw new BadValueException(
                      "it is empty; if the job's record may hold null there, add --allow-null")
                  .within(names.get(i));
            }
          }
          if (!nulls.isEmpty()) {
            out.writeByte(WITH_NULLS);
          }
          out.writeByte(names.size());
          if (!nulls.isEmpty()) {
            out.write(Arrays.copyOf(nulls.toByteArray(), (names.size() + 7) / Byte.SIZE));
          }
          for (int i = nulls.nextClearBit(0); i < names.size(); i = nulls.nextClearBit(i + 1)) {
            forms.get(i).writeField(object, names.get(i), out);
          }
        });
  }

  /** Returns whether empty cells can be a value of this form. Its own writer decides that. */
  private static boolean mayBeBlank(Form form) {
    return form.shape() == Shape.Scalar.STRING || form.shape() instanceof Shape.Struct;
  }

  private static JsonNode readRecord(List<String> names, List<Form> forms, ByteReader in)
      throws IOException {
    int first = in.readUnsignedByte();
    int stored = first == WITH_NULLS ? in.readUnsignedByte() : first;
    if (stored > names.size()) {
      throw new IOException("a record has " + stored + " components, not " + names.size());
    }
    byte[] nulls = new byte[first == WITH_NULLS ? (stored + 7) / Byte.SIZE : 0];
    in.readFully(nulls);
    ObjectNode object = JsonNodeFactory.instance.objectNode();
    for (int i = 0; i < names.size(); i++) {
      boolean absent = i >= stored || (nulls.length > 0 && (nulls[i >> 3] >> (i & 7) & 1) != 0);
      object.set(names.get(i), absent ? NullNode.instance : forms.get(i).read(in));
    }
    return object;
  }

  static Form optional(Form content) {
    return new Form(
        content.shape(),
        in -> in.readBoolean() ? content.read(in) : NullNode.instance,
        (value, out) -> {
          out.writeBoolean(!JsonText.isEmpty(value));
          if (!JsonText.isEmpty(value)) {
            content.write(value, out);
          }
        });
  }

  static Form enumeration(List<String> constants) {
    return new Form(
        Shape.Scalar.STRING,
        in -> TextNode.valueOf(constants.get(readVarint(in))),
        (value, out) -> {
          String constant = value.isTextual() ? JsonText.meant(value.asText(), constants) : null;
          if (constant == null) {
            throw BadValueException.expected("one of " + String.join(", ", constants), value);
          }
          writeVarint(constants.indexOf(constant), out);
        });
  }

  /** Returns the form of a list, whose size is a varint within a record and 4 bytes otherwise. */
  static Form list(Form element, boolean inRecord) {
    return new Form(
        new Shape.ListOf(element.shape()),
        in -> {
          int size = inRecord ? readVarint(in) : in.readInt();
          if (size < 0 || size > in.remaining()) {
            throw new IOException("a list cannot have " + size + " elements");
          }
          ArrayNode array = JsonNodeFactory.instance.arrayNode();
          for (int i = 0; i < size; i++) {
            array.add(element.read(in));
          }
          return array;
        },
        (value, out) -> {
          JsonNode array = array(value);
          if (inRecord) {
            writeVarint(array.size(), out);
          } else {
            out.writeInt(array.size());
          }
          for (JsonNode each : array) {
            element.write(each, out);
          }
        });
  }

  static JsonNode array(JsonNode value) {
    JsonNode array = JsonText.structured(value);
    if (!array.isArray()) {
      throw BadValueException.expected("a JSON array", value);
    }
    return array;
  }

  /** Returns the form of a map: an object if its keys are texts, and else a list of entries. */
  static Form map(Form key, Form value, boolean keysArePresent) {
    Form entries = list(tuple(List.of("key", "value"), List.of(key, value)), true);
    boolean named = key.shape() == Shape.Scalar.STRING && keysArePresent;
    return new Form(
        named ? new Shape.MapOf(value.shape()) : entries.shape(),
        in -> named ? asObject(entries.read(in)) : entries.read(in),
        (given, out) -> entries.write(asEntries(JsonText.structured(given)), out));
  }

  private static JsonNode asObject(JsonNode entries) {
    ObjectNode object = JsonNodeFactory.instance.objectNode();
    entries.forEach(entry -> object.set(entry.path("key").asText(), entry.path("value")));
    return object;
  }

  private static JsonNode asEntries(JsonNode map) {
    if (!map.isObject()) {
      return map;
    }
    ArrayNode entries = JsonNodeFactory.instance.arrayNode();
    for (Map.Entry<String, JsonNode> field : map.properties()) {
      entries.addObject().put("key", field.getKey()).set("value", field.getValue());
    }
    return entries;
  }

  static int readVarint(ByteReader in) throws IOException {
    int number = 0;
    for (int shift = 0; shift < Integer.SIZE; shift += 7) {
      byte next = in.readByte();
      number |= (next & 0x7f) << shift;
      if (next >= 0) {
        return number;
      }
    }
    throw new IOException("a varint is too long");
  }

  static void writeVarint(int number, ByteWriter out) {
    int rest = number;
    for (; rest > 0x7f; rest >>>= 7) {
      out.writeByte(rest | 0x80);
    }
    out.writeByte(rest);
  }
}
