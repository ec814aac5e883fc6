package io.cairn.encoding.typed;

import io.cairn.api.Internal;
import io.cairn.encoding.schema.Schema;
import java.io.DataInput;
import java.io.DataOutput;
import java.io.IOException;
import java.util.Map;

/**
 * Serializes Java records component by component, and derives their schema from their class. This
 * class is immutable.
 *
 * <p>Components may be null, but elements of collections may not. Lists, sets and maps are read
 * back unmodifiable, in the order in which they were written.
 */
@Internal
public final class RecordSerializer<R extends Record> {

  private final Class<R> type;
  private final RecordForm form;
  private final String schema;

  private RecordSerializer(Class<R> type, RecordForm form) {
    this.type = type;
    this.form = form;
    this.schema = form.schema().text();
  }

  /**
   * Makes the serializer of a class. This is slow, so do it once.
   *
   * @throws IllegalArgumentException if a component has an unsupported type; the message names the
   *     component
   */
  public static <R extends Record> RecordSerializer<R> of(Class<R> type) {
    return of(type, Map.of());
  }

  /**
   * Does the same as {@link #of(Class)}, with serializers for classes that have no built-in format.
   *
   * @throws IllegalArgumentException if a component has an unsupported type; the message names the
   *     component
   */
  public static <R extends Record> RecordSerializer<R> of(
      Class<R> type, Map<Class<?>, OwnSerializer> own) {
    if (!type.isRecord() || type.getTypeParameters().length > 0) {
      throw new IllegalArgumentException(
          type.getName() + " is not a record class without type parameters");
    }
    RecordSerializer<R> serializer = new RecordSerializer<>(type, new Forms(own).record(type));
    if (serializer.schema.length() > Schema.MAX_CHARS) {
      throw new IllegalArgumentException(
          "the schema of "
              + type.getName()
              + " has "
              + serializer.schema.length()
              + " characters, which exceeds the limit");
    }
    return serializer;
  }

  /** Returns the type, with what it declares about earlier versions. */
  public DeclaredType declaredType() {
    return form.declared();
  }

  /** Writes one value. */
  public void write(R value, DataOutput out) throws IOException {
    form.write(value, out);
  }

  /** Reads one value. */
  public R read(DataInput in) throws IOException {
    return type.cast(form.read(in));
  }

  /** Returns the description of the type, as the text of a {@link Schema}. */
  public String schema() {
    return schema;
  }
}
