package io.cairn.storage.state.schema;

import io.cairn.api.Serializer;
import io.cairn.encoding.bytes.ByteReader;
import io.cairn.encoding.bytes.ByteWriter;
import io.cairn.storage.state.value.StateAccessException;
import java.io.IOException;

/**
 * Serializes and deserializes the values of a state, reusing one buffer. Only the task thread that
 * owns the state store may use an instance.
 */
public final class SerializedForm {

  private final ByteWriter out = new ByteWriter();

  /** Returns the prefix followed by the serialized value. */
  public <T> byte[] of(byte[] prefix, T value, Serializer<T> serializer) {
    out.clear();
    out.write(prefix);
    try {
      serializer.write(value, out);
    } catch (IOException e) {
      throw new StateAccessException("cannot write a " + serializer.schema(), e);
    }
    return out.copy();
  }

  /** Deserializes a value that must fill the array from the offset to the end. */
  public static <T> T read(byte[] bytes, int offset, Serializer<T> serializer) {
    ByteReader in = new ByteReader(bytes, offset, bytes.length);
    try {
      T value = serializer.read(in);
      if (in.remaining() != 0) {
        throw new IOException(in.remaining() + " bytes are left");
      }
      return value;
    } catch (IOException | RuntimeException e) {
      // If the bytes are damaged and the value is a Java record, the record's constructor may throw
      // any kind of exception.
      throw new StateAccessException("cannot read a " + serializer.schema(), e);
    }
  }
}
