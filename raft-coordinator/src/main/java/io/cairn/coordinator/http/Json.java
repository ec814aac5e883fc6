package io.cairn.coordinator.http;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.io.SerializedString;
import com.fasterxml.jackson.databind.JsonSerializable;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.SerializerProvider;
import com.fasterxml.jackson.databind.jsontype.TypeSerializer;
import java.io.IOException;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/**
 * A value that is already serialized as JSON. It can be a whole answer, or be embedded in another
 * value. This class is immutable.
 */
public final class Json implements JsonSerializable {
  /** The JSON writer. The records of the answers say themselves which fields they omit. */
  private static final ObjectMapper WRITER = new ObjectMapper();

  private final byte[] bytes;

  /**
   * This value in the form that Jackson needs to embed it in another value. It is created on first
   * use.
   */
  private volatile @Nullable SerializedString embedded;

  private Json(byte[] bytes) {
    this.bytes = bytes;
  }

  public static Json of(Object view) {
    try {
      return new Json(WRITER.writeValueAsBytes(view));
    } catch (JsonProcessingException e) {
      throw new IllegalStateException("cannot serialize this view as JSON: " + view.getClass(), e);
    }
  }

  /** Returns the JSON in UTF-8. */
  ByteBuffer bytes() {
    return ByteBuffer.wrap(bytes).asReadOnlyBuffer();
  }

  public int length() {
    return bytes.length;
  }

  @Override
  public void serialize(JsonGenerator into, SerializerProvider serializers) throws IOException {
    SerializedString made = embedded;
    if (made == null) {
      made = new SerializedString(toString());
      embedded = made;
    }
    into.writeRawValue(made);
  }

  @Override
  public void serializeWithType(
      JsonGenerator into, SerializerProvider serializers, TypeSerializer type) throws IOException {
    serialize(into, serializers);
  }

  @Override
  public String toString() {
    return new String(bytes, UTF_8);
  }
}
