package io.cairn.formats.guess;

import com.fasterxml.jackson.databind.JsonNode;
import io.cairn.formats.mapping.RecordType;
import io.cairn.formats.mapping.ScalarTypes;
import io.cairn.formats.mapping.SequenceType;
import io.cairn.formats.mapping.ValueType;
import java.math.BigDecimal;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Guesses the Java type of a JSON value from the samples that are added. For objects, it guesses
 * the type of each field. This class is not thread-safe.
 */
final class JsonColumns {

  /** The kinds of JSON values. The numeric kinds are ordered from the narrowest to the widest. */
  private enum Shape {
    NOTHING,
    BOOLEAN,
    WHOLE,
    LONG,
    NUMBER,
    TEXT,
    ARRAY,
    OBJECT,
    ANY
  }

  private final Map<String, JsonColumns> fields = new LinkedHashMap<>();
  private final TextColumn texts = TextColumn.ofTexts();
  private Shape shape = Shape.NOTHING;
  private @Nullable JsonColumns elements;

  void add(JsonNode value) {
    Shape found = shapeOf(value);
    boolean numbers = isNumber(found) && isNumber(shape);
    if (found != Shape.NOTHING) {
      shape =
          shape == Shape.NOTHING || shape == found
              ? found
              : numbers ? (found.compareTo(shape) > 0 ? found : shape) : Shape.ANY;
    }
    if (value.isTextual()) {
      texts.add(value.textValue());
    } else if (value.isArray()) {
      JsonColumns one = elements == null ? new JsonColumns() : elements;
      elements = one;
      value.forEach(one::add);
    } else if (value.isObject()) {
      value
          .properties()
          .forEach(
              field ->
                  fields
                      .computeIfAbsent(field.getKey(), unused -> new JsonColumns())
                      .add(field.getValue()));
    }
  }

  private static boolean isNumber(Shape shape) {
    return shape == Shape.WHOLE || shape == Shape.LONG || shape == Shape.NUMBER;
  }

  private static Shape shapeOf(JsonNode value) {
    return switch (value.getNodeType()) {
      case BOOLEAN -> Shape.BOOLEAN;
      case NUMBER -> value.isInt() ? Shape.WHOLE : value.isLong() ? Shape.LONG : Shape.NUMBER;
      case STRING -> Shape.TEXT;
      case ARRAY -> Shape.ARRAY;
      case OBJECT -> Shape.OBJECT;
      default -> Shape.NOTHING;
    };
  }

  /** Returns the record type of the objects that were added. */
  RecordType record() {
    Map<String, ValueType> columns = new LinkedHashMap<>();
    fields.forEach((name, field) -> columns.put(name, field.type()));
    return Row.type(columns);
  }

  private ValueType type() {
    return switch (shape) {
      case BOOLEAN -> ScalarTypes.known(Boolean.class);
      case WHOLE -> ScalarTypes.known(Integer.class);
      case LONG -> ScalarTypes.known(Long.class);
      case NUMBER -> ScalarTypes.known(BigDecimal.class);
      case TEXT -> texts.type();
      case ARRAY ->
          SequenceType.listOf(elements == null ? ScalarTypes.known(String.class) : elements.type());
      case OBJECT -> record();
      case NOTHING, ANY -> ScalarTypes.known(String.class);
    };
  }
}
