package io.cairn.encoding.typed;

import io.cairn.encoding.schema.Schema;
import java.io.DataInput;
import java.io.DataOutput;
import java.io.IOException;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodType;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The binary format of a Java record class. It begins with one byte for the number of components,
 * which are the record's fields. The components follow in their order. A stored value may have
 * fewer components than the class, if it was written before the last components were added.
 *
 * <p>A record with a null component begins with the byte 255 instead. That byte is followed by the
 * number of components, a bitmap of the null components, and the components that are not null.
 */
final class RecordForm extends ValueForm {
  /**
   * The marker of a record with nulls. It cannot be mistaken for a number of components, because a
   * constructor has at most 254 parameters.
   */
  private static final int WITH_NULLS = 255;

  private final List<RecordComponentForm> components;

  private final MethodHandle constructor;
  private final MethodHandle reader;
  private final MethodHandle writer;
  private final MethodHandle hasNull;
  private final String name;
  private final DeclaredType declared;

  /**
   * Makes the format of a record class from its components and its canonical constructor.
   *
   * @throws IllegalAccessException if the class is not accessible
   */
  RecordForm(
      Class<?> type,
      List<RecordComponentForm> components,
      MethodHandle constructor,
      DeclaredType.Members members)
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
    this.hasNull = RecordHandles.nullFinder(components);
    this.name = type.getSimpleName();
    List<DeclaredType> parts = components.stream().map(c -> c.form().declared()).toList();
    this.declared = DeclaredType.of(schema(), parts, members);
  }

  @Override
  DeclaredType declared() {
    return declared;
  }

  List<RecordComponentForm> components() {
    return components;
  }

  @Override
  void write(Object value, DataOutput out) throws IOException {
    try {
      if ((boolean) hasNull.invokeExact(value)) {
        writeWithNulls(value, out);
      } else {
        out.writeByte(components.size());
        writer.invokeExact(value, out);
      }
    } catch (Throwable e) {
      throw RecordHandles.thrown("an accessor of record " + name, e);
    }
  }

  private void writeWithNulls(Object record, DataOutput out) throws Throwable {
    Object[] values = new Object[components.size()];
    BitSet nulls = new BitSet();
    for (int i = 0; i < values.length; i++) {
      values[i] = components.get(i).accessor().invoke(record);
      nulls.set(i, values[i] == null);
    }
    out.writeByte(WITH_NULLS);
    out.writeByte(values.length);
    out.write(Arrays.copyOf(nulls.toByteArray(), bytesForBits(values.length)));
    for (int i = 0; i < values.length; i++) {
      if (!nulls.get(i)) {
        components.get(i).form().write(values[i], out);
      }
    }
  }

  private static int bytesForBits(int bits) {
    return (bits + Byte.SIZE - 1) / Byte.SIZE;
  }

  @Override
  Object read(DataInput in) throws IOException {
    int first = in.readUnsignedByte();
    try {
      return first == components.size()
          ? (Object) reader.invokeExact(in)
          : (Object) constructor.invokeExact(readOneByOne(in, first));
    } catch (Throwable e) {
      throw RecordHandles.thrown("the constructor of record " + name, e);
    }
  }

  /**
   * Reads a record that has null components, or that was written when its class had fewer
   * components.
   */
  private @Nullable Object[] readOneByOne(DataInput in, int first) throws IOException {
    int stored = first == WITH_NULLS ? in.readUnsignedByte() : first;
    int size = components.size();
    if (stored > size) {
      throw new IOException(
          "record "
              + name
              + " has "
              + stored
              + " stored components, but its class has only "
              + size);
    }
    byte[] bits = new byte[first == WITH_NULLS ? bytesForBits(stored) : 0];
    in.readFully(bits);
    BitSet nulls = BitSet.valueOf(bits);
    @Nullable Object[] values = new Object[size];
    for (int i = 0; i < size; i++) {
      RecordComponentForm component = components.get(i);
      if (i >= stored) {
        values[i] = component.form().whenAbsent(component.name());
      } else if (!nulls.get(i)) {
        values[i] = component.form().read(in);
      } else if (component.accessor().type().returnType().isPrimitive()) {
        throw new IOException(
            "component "
                + component.name()
                + " of record "
                + name
                + " was stored as null, which its primitive type cannot hold");
      }
    }
    return values;
  }
}
