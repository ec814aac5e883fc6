package io.cairn.statereader.values;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import io.cairn.api.bare.TableDecoder;
import io.cairn.encoding.bytes.DeclaredBytes;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Converts between JSON and the values that a {@link TableDecoder} reads and writes. */
public final class DecodedValues {
  private static final Map<Class<?>, Shape> SHAPES =
      Map.of(
          Boolean.class, Shape.Scalar.BOOLEAN,
          Integer.class, Shape.Scalar.INT,
          Long.class, Shape.Scalar.LONG,
          Double.class, Shape.Scalar.DOUBLE,
          String.class, Shape.Scalar.STRING);

  private DecodedValues() {}

  /** Returns a codec that can only decode. */
  public static ValueCodec codec(TableDecoder.Type type) {
    JsonMapper mapper = ObjectJson.mapper();
    return new ValueCodec(
        new Form(
            SHAPES.getOrDefault(type.simpleClass(), Shape.Scalar.JSON),
            in -> ObjectJson.of(type.read(DeclaredBytes.read(in, in.remaining())), mapper),
            (value, out) -> {
              throw new BadValueException("the state of a Flink job cannot be changed");
            }));
  }

  /** Returns what a person has typed: a scalar as it is, and anything else as JSON. */
  public static TableDecoder.Typed typed(JsonNode text) {
    return new TableDecoder.Typed() {
      @Override
      public <T> @Nullable T as(Class<T> type) throws IOException {
        try {
          return ObjectJson.mapper()
              .treeToValue(type == String.class ? text : JsonText.structured(text), type);
        } catch (IOException e) {
          throw new IOException(text + " is not of the type " + type.getSimpleName(), e);
        }
      }

      @Override
      public List<TableDecoder.Typed> fields(int count) throws IOException {
        JsonNode array = JsonText.structured(text);
        List<TableDecoder.Typed> fields = new ArrayList<>();
        if (array.isArray() && array.size() == count) {
          array.forEach(field -> fields.add(typed(field)));
        } else if (count == 1) {
          fields.add(this);
        } else {
          throw new IOException("give its " + count + " fields as a JSON array");
        }
        return fields;
      }
    };
  }
}
