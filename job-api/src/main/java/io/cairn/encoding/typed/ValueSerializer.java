package io.cairn.encoding.typed;

import io.cairn.api.Internal;
import java.io.DataInput;
import java.io.DataOutput;
import java.io.IOException;
import java.util.Map;

/**
 * Serializes a single value, such as an enum constant, a {@code LocalDate} or a {@code BigDecimal}.
 * It supports the classes that {@link RecordSerializer} supports for the fields of a Java record,
 * and uses the same format. Any thread may use it.
 */
@Internal
public final class ValueSerializer<T> {
  private final Class<T> type;
  private final ValueForm form;

  /**
   * Makes the serializer of a class.
   *
   * @throws IllegalArgumentException if values of the class cannot be serialized
   */
  public ValueSerializer(Class<T> type) {
    this.type = type;
    this.form = new Forms(Map.of()).plainForm(type);
  }

  /** Returns the type, with what it declares about earlier versions. */
  public DeclaredType declaredType() {
    return form.declared();
  }

  /** Writes one value. */
  public void write(T value, DataOutput out) throws IOException {
    form.write(value, out);
  }

  /** Reads one value. */
  public T read(DataInput in) throws IOException {
    return type.cast(form.read(in));
  }

  /** Returns the schema of the type as text. The schema is stored together with the state. */
  public String schema() {
    return form.schema().text();
  }
}
