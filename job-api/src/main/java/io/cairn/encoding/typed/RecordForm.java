package io.cairn.encoding.typed;

import io.cairn.encoding.schema.Schema;
import java.io.DataInput;
import java.io.DataOutput;
import java.io.IOException;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodType;
import java.util.List;

/**
 * A record: the number of its components (1 byte), and the components in their order. A row with
 * fewer of them was written before the last ones were added.
 */
final class RecordForm extends ValueForm {

  /** The class file format allows at most 255 parameters of a constructor, so a byte suffices. */
  private final List<RecordComponentForm> components;

  private final MethodHandle constructor;
  private final MethodHandle reader;
  private final MethodHandle writer;
  private final String name;

  /**
   * Of a class by its canonical constructor.
   *
   * @throws IllegalAccessException if the class cannot be reached
   */
  RecordForm(Class<?> type, List<RecordComponentForm> components, MethodHandle constructor)
      throws IllegalAccessException, NoSuchMethodException {
    super(
        new Schema.RecordType(
            type.getSimpleName(),
            components.stream()
                .map(c -> new Schema.Component(c.name(), c.form().schema()))
                .toList()));
    this.components = components;
    this.constructor =
        constructor
            .asSpreader(Object[].class, components.size())
            .asType(MethodType.methodType(Object.class, Object[].class));
    this.reader = RecordHandles.reader(constructor, components);
    this.writer = RecordHandles.writer(components);
    this.name = type.getSimpleName();
  }

  List<RecordComponentForm> components() {
    return components;
  }

  @Override
  void write(Object value, DataOutput out) throws IOException {
    out.writeByte(components.size());
    try {
      writer.invokeExact(value, out);
    } catch (Throwable e) {
      throw RecordHandles.thrown("an accessor of record " + name, e);
    }
  }

  @Override
  Object read(DataInput in) throws IOException {
    int stored = in.readUnsignedByte();
    int size = components.size();
    if (stored > size) {
      throw new IOException(
          "record " + name + " has " + stored + " components here, the class only " + size);
    }
    try {
      return stored == size
          ? (Object) reader.invokeExact(in)
          : (Object) constructor.invokeExact(older(in, stored));
    } catch (Throwable e) {
      throw RecordHandles.thrown("the constructor of record " + name, e);
    }
  }

  /** The components of a record that was written when its class had fewer. */
  private Object[] older(DataInput in, int stored) throws IOException {
    Object[] values = new Object[components.size()];
    for (int i = 0; i < values.length; i++) {
      RecordComponentForm component = components.get(i);
      values[i] =
          i < stored ? component.form().read(in) : component.form().whenAbsent(component.name());
    }
    return values;
  }
}
