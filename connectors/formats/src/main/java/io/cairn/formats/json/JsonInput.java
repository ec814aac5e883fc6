package io.cairn.formats.json;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.cairn.api.files.BrokenRecordException;
import io.cairn.formats.mapping.MapType;
import io.cairn.formats.mapping.OptionalType;
import io.cairn.formats.mapping.OtherType;
import io.cairn.formats.mapping.RecordMapping;
import io.cairn.formats.mapping.RecordType;
import io.cairn.formats.mapping.ScalarType;
import io.cairn.formats.mapping.SequenceType;
import io.cairn.formats.mapping.SpellingRules;
import io.cairn.formats.mapping.UnfitValueException;
import io.cairn.formats.mapping.ValueType;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Parses JSON into raw values. A raw value is a plain Java object, such as a {@code Long}, a {@code
 * String} or a {@code List}, which a {@link ValueType} later converts to the type that the job has
 * declared. This class is not thread-safe.
 */
public final class JsonInput {

  /**
   * The placeholder that is returned when the JSON has an object, but the declared type needs
   * something else.
   */
  private static final Object[] OTHER = {};

  private final ObjectMapper mapper;
  private final SpellingRules marks;
  private final Map<RecordType, JsonNames> names = new HashMap<>();

  /**
   * Creates a parser.
   *
   * @param mapper reads the values whose type only Jackson supports
   * @param marks the rules by which the raw values will be converted. They may define null markers,
   *     which are texts such as "NA" that stand for null. This parser ensures that a JSON string is
   *     never taken for such a marker.
   */
  public JsonInput(ObjectMapper mapper, SpellingRules marks) {
    this.mapper = mapper;
    this.marks = marks;
  }

  /**
   * Returns the mapping from JSON field names to the components of a Java record type. The given
   * names are used on the first call for that type, and are ignored on later calls.
   */
  JsonNames names(RecordType record, List<String> columnNames) {
    return names.computeIfAbsent(record, unused -> new JsonNames(columnNames));
  }

  /** Opens a Jackson parser on a string or on bytes. */
  public interface Opening {
    JsonParser open(JsonFactory factory) throws IOException;
  }

  /**
   * Parses one JSON value. If more text follows the value, this method throws a {@link
   * BrokenRecordException}.
   */
  public @Nullable Object parse(Opening text, ValueType type) throws BrokenRecordException {
    try (JsonParser in = text.open(mapper.getFactory())) {
      in.nextToken();
      Object value = value(in, type);
      if (in.nextToken() != null) {
        throw new BrokenRecordException("more text follows the end of the JSON value");
      }
      return value;
    } catch (JsonProcessingException e) {
      throw new BrokenRecordException(JacksonMappers.reason(e));
    } catch (UnfitValueException e) {
      throw RecordMapping.broken(e);
    } catch (IOException e) {
      throw new BrokenRecordException(e);
    }
  }

  private @Nullable Object value(JsonParser in, ValueType type) throws IOException {
    JsonToken token = in.currentToken();
    if (token == null || token == JsonToken.VALUE_NULL) {
      return null;
    }
    if (type instanceof ScalarType scalar) {
      return scalar(in, token, scalar);
    }
    if (type instanceof OptionalType optional) {
      return value(in, optional.value());
    }
    if (type instanceof OtherType other) {
      return mapper.readValue(in, mapper.constructType(other.type()));
    }
    if (token == JsonToken.START_OBJECT) {
      if (type instanceof RecordType record) {
        return record(in, record);
      }
      if (type instanceof MapType map) {
        return object(in, map);
      }
    }
    if (token == JsonToken.START_ARRAY) {
      if (type instanceof SequenceType sequence) {
        return array(in, sequence.element());
      }
      if (type instanceof MapType map) {
        return entries(in, map);
      }
    }
    return token.isScalarValue() ? in.getText() : other(in);
  }

  private static Object other(JsonParser in) throws IOException {
    boolean list = in.currentToken() == JsonToken.START_ARRAY;
    in.skipChildren();
    return list ? List.of() : OTHER;
  }

  private @Nullable Object scalar(JsonParser in, JsonToken token, ScalarType type)
      throws IOException {
    return switch (token) {
      case VALUE_TRUE -> true;
      case VALUE_FALSE -> false;
      case VALUE_NUMBER_INT ->
          type.isText()
              ? in.getText()
              : in.getNumberType() == JsonParser.NumberType.BIG_INTEGER
                  ? in.getBigIntegerValue()
                  : (Object) in.getLongValue();
      case VALUE_NUMBER_FLOAT ->
          switch (type.kind()) {
            case DOUBLE -> in.getDoubleValue();
            case FLOAT -> in.getFloatValue();
            default -> type.isText() ? in.getText() : in.getDecimalValue();
          };
      case START_ARRAY ->
          type.isTime()
              ? mapper.readValue(in, type.type())
              : other(in); // Jackson may write a date as an array, such as [2001,1,31].
      case START_OBJECT -> other(in);
      default -> text(in.getText());
    };
  }

  /** Returns a string as it is, or as bytes if it would otherwise be taken for a null marker. */
  private Object text(String text) {
    return marks.isNull(text) ? text.getBytes(StandardCharsets.UTF_8) : text;
  }

  private @Nullable Object[] record(JsonParser in, RecordType type) throws IOException {
    JsonNames fields = names(type, type.names());
    @Nullable Object[] values = new @Nullable Object[type.components().size()];
    @Nullable String[] taken = new @Nullable String[values.length];
    while (in.nextToken() == JsonToken.FIELD_NAME) {
      String name = in.currentName();
      int component = fields.find(name);
      in.nextToken();
      if (component >= 0 && fields.isMeant(name, component, taken)) {
        try {
          values[component] = value(in, type.components().get(component).type());
        } catch (UnfitValueException e) {
          throw e.in(name);
        }
      } else {
        in.skipChildren();
      }
    }
    return values;
  }

  private List<@Nullable Object> object(JsonParser in, MapType type) throws IOException {
    List<@Nullable Object> entries = new ArrayList<>();
    while (in.nextToken() == JsonToken.FIELD_NAME) {
      Object key = text(in.currentName());
      in.nextToken();
      entries.add(new @Nullable Object[] {key, value(in, type.value())});
    }
    return entries;
  }

  private List<@Nullable Object> array(JsonParser in, ValueType element) throws IOException {
    List<@Nullable Object> elements = new ArrayList<>();
    while (in.nextToken() != JsonToken.END_ARRAY) {
      elements.add(value(in, element));
    }
    return elements;
  }

  /** Reads a map whose keys are not scalars. Each entry is an object with a key and a value. */
  private List<@Nullable Object> entries(JsonParser in, MapType type) throws IOException {
    List<@Nullable Object> entries = new ArrayList<>();
    while (in.nextToken() == JsonToken.START_OBJECT) {
      @Nullable Object[] entry = new @Nullable Object[2];
      while (in.nextToken() == JsonToken.FIELD_NAME) {
        String name = in.currentName();
        in.nextToken();
        if (name.equals(MapType.KEY)) {
          entry[0] = value(in, type.key());
        } else if (name.equals(MapType.VALUE)) {
          entry[1] = value(in, type.value());
        } else {
          in.skipChildren();
        }
      }
      entries.add(entry);
    }
    return entries;
  }
}
