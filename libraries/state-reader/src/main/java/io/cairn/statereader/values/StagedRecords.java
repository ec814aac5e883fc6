package io.cairn.statereader.values;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.NullNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import io.cairn.encoding.bytes.ByteReader;
import io.cairn.encoding.bytes.DeclaredBytes;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Map;

/**
 * Shows the records that the sinks for databases and Kafka stage in their outboxes. The classes
 * {@code RowBytes} and {@code MessageBytes} of those connectors define the formats.
 */
final class StagedRecords {
  static final Form DATABASE_ROW = readOnly(StagedRecords::row);
  static final Form KAFKA_MESSAGE = readOnly(StagedRecords::message);

  /** The schema of each type of value in a row, by the letter that precedes the value. */
  private static final Map<Character, String> TYPES =
      Map.ofEntries(
          Map.entry('b', "boolean"),
          Map.entry('i', "long"),
          Map.entry('f', "float"),
          Map.entry('d', "double"),
          Map.entry('t', "string"),
          Map.entry('n', "string"),
          Map.entry('o', "bytes"),
          Map.entry('D', "date"),
          Map.entry('T', "time"),
          Map.entry('L', "instant"),
          Map.entry('I', "instant"),
          Map.entry('u', "uuid"));

  private StagedRecords() {}

  private static Form readOnly(Form.Decoder decoder) {
    return new Form(Shape.Scalar.JSON, decoder, (value, out) -> out.write(JsonText.bytes(value)));
  }

  private static JsonNode row(ByteReader in) throws IOException {
    in.readInt(); // the id of the statement
    ArrayNode values = JsonNodeFactory.instance.arrayNode();
    for (int left = in.readUnsignedShort(); left > 0; left--) {
      char letter = (char) in.readUnsignedByte();
      JsonNode value =
          letter == '0' ? NullNode.instance : Scalars.of(TYPES.getOrDefault(letter, "")).read(in);
      // A time without a zone is stored as if it were in UTC.
      values.add(letter == 'L' ? TextNode.valueOf(value.asText().replace("Z", "")) : value);
    }
    return values;
  }

  private static JsonNode message(ByteReader in) throws IOException {
    ObjectNode message = JsonNodeFactory.instance.objectNode().put("topic", in.readUTF());
    int partition = in.readInt();
    if (partition >= 0) {
      message.put("partition", partition);
    }
    long millis = in.readLong();
    if (millis >= 0) {
      message.set("timestamp", new TimeNode(Instant.ofEpochMilli(millis)));
    }
    message.set("key", textOrBytes(in));
    message.set("value", textOrBytes(in));
    for (int left = in.readUnsignedShort(); left > 0; left--) {
      message.withArray("headers").addObject().set(in.readUTF(), textOrBytes(in));
    }
    return message;
  }

  private static JsonNode textOrBytes(ByteReader in) throws IOException {
    int length = in.readInt();
    if (length < 0) {
      return NullNode.instance;
    }
    byte[] bytes = DeclaredBytes.read(in, length);
    String text = new String(bytes, StandardCharsets.UTF_8);
    return text.indexOf('\uFFFD') < 0 && text.indexOf(0) < 0
        ? TextNode.valueOf(text)
        : JsonText.hex(bytes);
  }
}
