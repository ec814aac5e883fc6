package io.cairn.statereader.values;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.NullNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import io.cairn.encoding.schema.Schema;
import java.util.ArrayList;
import java.util.List;

/**
 * Makes up values of a schema. Checkpoints hold hashes of the keys of these values, so a change of
 * the values needs a new version of {@code KeyFingerprints}.
 */
public final class MadeUpValues {
  private static final JsonNodeFactory JSON = JsonNodeFactory.instance;

  /** Collections have two elements, so that they have an order. Deeper ones have only one. */
  private static final int DEEPEST_PAIR = 2;

  private MadeUpValues() {}

  /**
   * Returns the bytes of some different values, or none if a job's own serializer writes them.
   *
   * @param count at most 8
   */
  public static List<byte[]> of(String schema, int count) {
    ValueCodec codec = ValueCodec.of(schema);
    Schema parsed = Schema.parse(schema);
    List<byte[]> values = new ArrayList<>();
    try {
      for (int number = 1; number <= count && !codec.hasOpaqueParts(); number++) {
        values.add(codec.encode(value(parsed, number, 0)));
      }
      return values;
    } catch (BadValueException unknownType) {
      return List.of();
    }
  }

  private static JsonNode value(Schema schema, int number, int depth) {
    return schema.match(
        new Schema.Cases<>() {
          @Override
          public JsonNode plain(Schema.Plain plain) {
            return plain.arguments().isEmpty()
                ? TextNode.valueOf(scalar(plain.word(), number))
                : container(plain, number, depth);
          }

          @Override
          public JsonNode record(Schema.RecordType record) {
            ObjectNode object = JSON.objectNode();
            for (Schema.Component component : record.components()) {
              object.set(component.name(), value(component.type(), number, depth));
            }
            return object;
          }

          @Override
          public JsonNode enumeration(Schema.EnumType enumeration) {
            List<String> all = enumeration.constants();
            return all.isEmpty()
                ? NullNode.instance
                : TextNode.valueOf(all.get(number % all.size()));
          }

          @Override
          public JsonNode protobuf(Schema.ProtobufType protobuf) {
            return JSON.objectNode();
          }
        });
  }

  private static JsonNode container(Schema.Plain schema, int number, int depth) {
    Schema first = schema.arguments().get(0);
    Schema last = schema.arguments().get(schema.arguments().size() - 1);
    return switch (schema.word()) {
      case "optional" -> value(first, number, depth);
      case "timestamped" ->
          JSON.objectNode().put("at", number).set("value", value(first, number, depth));
      case "pair" -> entry(first, last, number, depth);
      case "list", "set", "map" -> {
        ArrayNode elements = JSON.arrayNode();
        for (int next = number; next <= (depth < DEEPEST_PAIR ? number + 1 : number); next++) {
          elements.add(
              schema.word().equals("map")
                  ? entry(first, last, next, depth + 1)
                  : value(first, next, depth + 1));
        }
        yield elements;
      }
      default -> NullNode.instance;
    };
  }

  private static JsonNode entry(Schema key, Schema value, int number, int depth) {
    ObjectNode entry = JSON.objectNode().set("key", value(key, number, depth));
    return entry.set("value", value(value, number, depth));
  }

  /** A text consists of digits, so that a key function can parse it or take a part of it. */
  private static String scalar(String type, int number) {
    int digit = 1 + (number - 1) % 9;
    String date = "2001-01-0" + digit;
    return switch (type) {
      case "boolean" -> String.valueOf(number % 2 == 1);
      case "string" -> String.valueOf(digit).repeat(9);
      case "bytes" -> "0x" + ("0" + digit).repeat(8);
      case "uuid" -> "00000000-0000-0000-0000-00000000000" + digit;
      case "duration" -> "PT" + digit + "S";
      case "date" -> date;
      case "time" -> "12:00:0" + digit;
      case "datetime" -> date + "T12:00:00";
      case "instant", "offsetdatetime", "zoneddatetime" -> date + "T12:00:00Z";
      default -> String.valueOf(digit);
    };
  }
}
