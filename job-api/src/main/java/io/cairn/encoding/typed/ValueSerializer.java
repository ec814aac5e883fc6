package io.cairn.encoding.typed;

import io.cairn.api.Internal;
import java.io.DataInput;
import java.io.DataOutput;
import java.io.IOException;
import java.util.Map;

/**
 * Serializes a value of any class that a record's component may have, such as an enum, a {@code
 * LocalDate} or a {@code BigDecimal}, in the same format as that component. Any thread may use it.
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

  /** Writes one value. */
  public void write(T value, DataOutput out) throws IOException {
    form.write(value, out);
  }

  /** Reads one value. */
  public T read(DataInput in) throws IOException {
    return type.cast(form.read(in));
  }

  /** Returns the description of the type that is stored with state. */
  public String schema() {
    return form.schema().text();
  }
}
