package io.cairn.statereader.values;

import com.fasterxml.jackson.annotation.JsonAutoDetect;
import com.fasterxml.jackson.annotation.PropertyAccessor;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.SerializationFeature;
import com.fasterxml.jackson.databind.cfg.JsonNodeFeature;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.module.SimpleModule;
import com.fasterxml.jackson.databind.node.NullNode;
import com.fasterxml.jackson.databind.node.TextNode;
import com.fasterxml.jackson.databind.ser.std.ToStringSerializer;
import com.fasterxml.jackson.datatype.jsr310.JavaTimeModule;
import io.cairn.api.Serializer;
import java.io.IOException;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/** Shows an object of a job as JSON, by its fields, and makes such an object from JSON. */
public final class ObjectJson {
  private ObjectJson() {}

  static JsonMapper mapper() {
    return JsonMapper.builder()
        .visibility(PropertyAccessor.ALL, JsonAutoDetect.Visibility.NONE)
        .visibility(PropertyAccessor.FIELD, JsonAutoDetect.Visibility.ANY)
        .visibility(PropertyAccessor.CREATOR, JsonAutoDetect.Visibility.ANY)
        .addModule(new JavaTimeModule())
        .addModule(new SimpleModule().addSerializer(Optional.class, ToStringSerializer.instance))
        .disable(SerializationFeature.FAIL_ON_EMPTY_BEANS)
        .disable(SerializationFeature.WRITE_DATES_AS_TIMESTAMPS)
        .disable(SerializationFeature.WRITE_DURATIONS_AS_TIMESTAMPS)
        .disable(JsonNodeFeature.STRIP_TRAILING_BIGDECIMAL_ZEROES)
        .build();
  }

  /** Returns the fields of an object, or its text if they are not accessible. This is slow. */
  public static JsonNode of(@Nullable Object value) {
    // A shared mapper would keep the classes of ended jobs loaded.
    return of(value, mapper());
  }

  static JsonNode of(@Nullable Object value, JsonMapper mapper) {
    try {
      return value == null ? NullNode.instance : mapper.valueToTree(value);
    } catch (IllegalArgumentException | StackOverflowError notAccessible) {
      return TextNode.valueOf(String.valueOf(value));
    }
  }

  /** Returns the form of a job's own serializer, which also accepts bytes in hexadecimal. */
  static <T> Form form(Serializer<T> serializer) {
    JsonMapper mapper = mapper();
    // A serializer does not say what it serializes, so the class is that of the last value read.
    AtomicReference<Class<?>> type = new AtomicReference<>(Void.class);
    return new Form(
        Shape.Scalar.JSON,
        in -> {
          T value = serializer.read(in);
          type.set(value == null ? type.get() : value.getClass());
          return of(value, mapper);
        },
        (value, out) -> {
          if (JsonText.isHex(value) || type.get() == Void.class) {
            out.write(JsonText.bytes(value));
            return;
          }
          try {
            @SuppressWarnings("unchecked") // The serializer has returned a value of this class.
            T object = (T) mapper.treeToValue(JsonText.structured(value), type.get());
            serializer.write(object, out);
          } catch (IOException | RuntimeException e) {
            throw BadValueException.expected(
                "what a "
                    + Objects.requireNonNull(type.get()).getSimpleName()
                    + " can be made from; give its bytes as 0x…",
                value);
          }
        });
  }
}
