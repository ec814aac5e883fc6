package io.cairn.encoding.typed;

import io.cairn.encoding.schema.Schema;
import java.io.DataInput;
import java.io.DataOutput;
import java.io.IOException;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The binary format of an enum, which is the index of the constant. The schema lists all constants,
 * so a change in their order is detected.
 */
final class EnumForm extends ValueForm {

  private final Object[] constants;
  private final Map<Object, Integer> indexes = new HashMap<>();

  private final DeclaredType declared;

  EnumForm(Class<?> type) {
    super(
        new Schema.EnumType(
            type.getSimpleName(),
            Arrays.stream(type.getEnumConstants()).map(c -> ((Enum<?>) c).name()).toList()));
    this.declared = DeclaredType.of(schema(), List.of(), Annotations.ofEnum(type));
    this.constants = type.getEnumConstants();
    for (int i = 0; i < constants.length; i++) {
      indexes.put(constants[i], i);
    }
  }

  @Override
  DeclaredType declared() {
    return declared;
  }

  @Override
  void write(Object value, DataOutput out) throws IOException {
    Integer index = indexes.get(value);
    if (index == null) {
      throw new IOException(value + " is not a constant of this enum");
    }
    Lengths.write(index, out);
  }

  @Override
  Object read(DataInput in) throws IOException {
    int index = Lengths.read(in);
    if (index >= constants.length) {
      throw new IOException(
          "constant "
              + index
              + " is out of range for an enum of size "
              + constants.length
              + ": a newer version wrote it");
    }
    return constants[index];
  }
}
