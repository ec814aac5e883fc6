package io.cairn.coordinator.http;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.databind.JsonSerializable;
import com.fasterxml.jackson.databind.SerializerProvider;
import com.fasterxml.jackson.databind.jsontype.TypeSerializer;
import java.io.IOException;
import java.util.AbstractList;

/**
 * Takes the place of a list in an answer's record, and writes other content there. That content is
 * usually {@link Json} from a cache, which need not be built or serialized again. The field is
 * written even if its record leaves out an empty list.
 *
 * <p>Such a list can only be serialized, and its elements cannot be read.
 */
public final class EmbeddedList<E> extends AbstractList<E> implements JsonSerializable {
  private final Object content;

  public EmbeddedList(Object content) {
    this.content = content;
  }

  @Override
  public void serialize(JsonGenerator into, SerializerProvider serializers) throws IOException {
    serializers.defaultSerializeValue(content, into);
  }

  @Override
  public void serializeWithType(
      JsonGenerator into, SerializerProvider serializers, TypeSerializer type) throws IOException {
    serialize(into, serializers);
  }

  @Override
  public E get(int index) {
    throw unreadable();
  }

  @Override
  public int size() {
    throw unreadable();
  }

  private static UnsupportedOperationException unreadable() {
    return new UnsupportedOperationException("an embedded list can only be serialized");
  }
}
