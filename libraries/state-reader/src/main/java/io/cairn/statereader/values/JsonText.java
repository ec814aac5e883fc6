package io.cairn.statereader.values;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.StreamReadFeature;
import com.fasterxml.jackson.core.json.JsonReadFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.BooleanNode;
import com.fasterxml.jackson.databind.node.DecimalNode;
import com.fasterxml.jackson.databind.node.DoubleNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.NullNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import java.io.IOException;
import java.util.Collection;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Parses the JSON that people write, and names and formats the parts of values. */
public final class JsonText {
  private static final JsonFactory FACTORY =
      JsonFactory.builder()
          .enable(JsonReadFeature.ALLOW_NON_NUMERIC_NUMBERS)
          .enable(StreamReadFeature.STRICT_DUPLICATE_DETECTION)
          .build();

  private static final String HEX_PREFIX = "0x";

  /**
   * An empty cell of a CSV file. It is null, except that it is the empty text where a value must be
   * present.
   */
  public static final JsonNode BLANK = new Blank();

  private static final class Blank extends NullNode {
    private static final long serialVersionUID = 1L;
  }

  private static final JsonNode STORED_NULL = new StoredNull();

  private static final class StoredNull extends NullNode {
    private static final long serialVersionUID = 1L;
  }

  private JsonText() {}

  /**
   * Returns a copy of a value that the job has stored. {@link ValueCodec#encodeWithoutNulls}
   * accepts the nulls of that copy, because the job can read what it has written.
   */
  public static JsonNode withStoredNulls(JsonNode value) {
    if (value.isObject()) {
      ObjectNode copy = JsonNodeFactory.instance.objectNode();
      value
          .properties()
          .forEach(field -> copy.set(field.getKey(), withStoredNulls(field.getValue())));
      return copy;
    } else if (value.isArray()) {
      ArrayNode copy = JsonNodeFactory.instance.arrayNode();
      value.forEach(element -> copy.add(withStoredNulls(element)));
      return copy;
    }
    return value.isNull() ? STORED_NULL : value;
  }

  static boolean isStoredNull(JsonNode value) {
    return value instanceof StoredNull;
  }

  /** Returns whether a value is {@link #BLANK}. */
  public static boolean isBlank(JsonNode value) {
    return value instanceof Blank;
  }

  /**
   * Parses one value. Numbers keep all their digits.
   *
   * @throws BadValueException if the text is not JSON
   */
  public static JsonNode parse(String text) {
    try (JsonParser in = FACTORY.createParser(text)) {
      if (in.nextToken() == null) {
        throw new BadValueException("it is empty, but must be JSON");
      }
      JsonNode value = value(in);
      if (in.nextToken() != null) {
        throw new BadValueException("it has text after the end of its JSON");
      }
      return value;
    } catch (JsonProcessingException e) {
      String at = e.getLocation() == null ? "" : " at character " + e.getLocation().getColumnNr();
      String why = e.getOriginalMessage().replaceFirst("(?s)(: | \\((?!')).*", "");
      throw new BadValueException("it is not JSON" + at + ": " + why);
    } catch (IOException | NumberFormatException e) {
      throw new BadValueException("it is not JSON: " + e.getMessage());
    }
  }

  private static JsonNode value(JsonParser in) throws IOException {
    return switch (in.currentToken()) {
      case START_OBJECT -> {
        ObjectNode object = JsonNodeFactory.instance.objectNode();
        for (String name = in.nextFieldName(); name != null; name = in.nextFieldName()) {
          in.nextToken();
          object.set(name, value(in));
        }
        yield object;
      }
      case START_ARRAY -> {
        ArrayNode array = JsonNodeFactory.instance.arrayNode();
        while (in.nextToken() != JsonToken.END_ARRAY) {
          array.add(value(in));
        }
        yield array;
      }
      case VALUE_NUMBER_INT, VALUE_NUMBER_FLOAT ->
          // A decimal can hold neither NaN nor the sign of a zero.
          in.isNaN() || in.getText().equals("-0.0")
              ? DoubleNode.valueOf(in.getDoubleValue())
              : DecimalNode.valueOf(in.getDecimalValue());
      case VALUE_TRUE, VALUE_FALSE -> BooleanNode.valueOf(in.getBooleanValue());
      case VALUE_STRING -> TextNode.valueOf(in.getText());
      default -> NullNode.instance;
    };
  }

  /** Returns a name without the differences of case, spaces, dashes and underscores. */
  public static String plainName(String name) {
    StringBuilder plain = new StringBuilder(name.length());
    for (int i = 0; i < name.length(); i++) {
      char c = name.charAt(i);
      if (c != '_' && c != '-' && c != ' ') {
        plain.append(Character.toLowerCase(c));
      }
    }
    return plain.toString();
  }

  /** Returns the one of the names that a typed name means, or null if none or several match. */
  public static @Nullable String meant(String typed, Collection<String> names) {
    if (names.contains(typed)) {
      return typed;
    }
    String plain = plainName(typed);
    List<String> similar = names.stream().filter(name -> plainName(name).equals(plain)).toList();
    return similar.size() == 1 ? similar.get(0) : null;
  }

  /**
   * Returns an object with its fields under the given names, from which they may differ in case.
   *
   * @param value an object, or the JSON text of one
   * @throws BadValueException if it is no object, or has another field
   */
  public static JsonNode fields(JsonNode value, Collection<String> names) {
    JsonNode object = structured(value);
    ObjectNode renamed = JsonNodeFactory.instance.objectNode();
    if (isBlank(value)) {
      names.forEach(name -> renamed.set(name, BLANK));
    } else if (!object.isObject()) {
      throw BadValueException.expected("an object with " + String.join(", ", names), value);
    }
    for (Map.Entry<String, JsonNode> field : object.properties()) {
      String name = meant(field.getKey(), names);
      if (name == null) {
        throw new BadValueException("there is no such field, only " + String.join(", ", names))
            .within(field.getKey());
      }
      renamed.set(name, field.getValue());
    }
    return renamed;
  }

  /** Returns the object or array that a text holds as JSON. Other values are returned as is. */
  public static JsonNode structured(JsonNode value) {
    String text = value.isTextual() ? value.asText().strip() : "";
    return text.startsWith("{") || text.startsWith("[") ? parse(text) : value;
  }

  /** Returns whether a value is null or missing. */
  public static boolean isEmpty(JsonNode value) {
    return value.isNull() || value.isMissingNode();
  }

  /** Returns bytes as text such as {@code 0x0a1f}. */
  public static TextNode hex(byte[] bytes) {
    return TextNode.valueOf(HEX_PREFIX + HexFormat.of().formatHex(bytes));
  }

  static boolean isHex(JsonNode value) {
    return value.isTextual() && value.asText().regionMatches(true, 0, HEX_PREFIX, 0, 2);
  }

  /** Reverses {@link #hex}. */
  public static byte[] bytes(JsonNode value) {
    String digits = isHex(value) ? value.asText().substring(HEX_PREFIX.length()) : "?";
    if (digits.length() % 2 != 0 || !digits.chars().allMatch(HexFormat::isHexDigit)) {
      throw BadValueException.expected("bytes in hexadecimal, such as 0x0a1f", value);
    }
    return HexFormat.of().parseHex(digits);
  }
}
