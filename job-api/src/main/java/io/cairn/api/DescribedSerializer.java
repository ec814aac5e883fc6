package io.cairn.api;

import io.cairn.encoding.schema.Schema;
import io.cairn.encoding.typed.DeclaredType;
import java.util.List;

/**
 * A serializer whose bytes Cairn can take apart, so that stored values can be converted when its
 * schema changes. The bytes of any other serializer are opaque, whatever its schema says.
 */
@Internal
public interface DescribedSerializer<T> extends Serializer<T> {

  /** Returns the type of the values, with what the job has declared about earlier versions. */
  DeclaredType declaredType();

  /** Returns the type of any serializer's values. */
  static DeclaredType typeOf(Serializer<?> serializer) {
    return serializer instanceof DescribedSerializer<?> described
        ? described.declaredType()
        : DeclaredType.opaque(serializer.schema(), Serializers.own(Object.class, serializer));
  }

  /**
   * Returns the type of a container, such as {@code pair(long,string)}. {@code
   * encoding.migration.Frame} must know how its bytes are laid out.
   */
  static DeclaredType container(String word, List<? extends Serializer<?>> parts) {
    return DeclaredType.container(
        word, Schema.Brackets.ROUND, parts.stream().map(DescribedSerializer::typeOf).toList());
  }

  /** Returns a serializer that stands in for another one, and must produce the same bytes. */
  static <T> Serializer<T> like(
      Serializer<T> original, Serializers.Writer<T> writer, Serializers.Reader<T> reader) {
    return Serializers.described(typeOf(original), writer, reader);
  }
}
