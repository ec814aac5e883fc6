package io.cairn.storage.state.schema;

import io.cairn.api.Serializer;
import io.cairn.encoding.bytes.ByteReader;
import io.cairn.encoding.bytes.DeclaredBytes;
import io.cairn.encoding.migration.StoredValues;
import io.cairn.storage.state.value.StateAccessException;
import java.io.DataInput;
import java.io.DataOutput;
import java.io.IOException;

/**
 * The serializer of a state whose schema has changed. It writes each value with the tag of the
 * present version, and converts the values of older versions when it reads them. A state that has
 * only ever had one version uses the job's serializer directly.
 */
public record TaggedSerializer<T>(Serializer<T> plain, StoredValues versions)
    implements Serializer<T> {
  private static final byte[] NO_ROW = {};

  @Override
  public void write(T value, DataOutput out) throws IOException {
    out.write(versions.tag());
    plain.write(value, out);
  }

  /** Reads from a {@link ByteReader} that holds exactly one value. */
  @Override
  public T read(DataInput input) throws IOException {
    ByteReader in = (ByteReader) input;
    if (versions.skipCurrentTag(in)) {
      return plain.read(in);
    }
    byte[] stored = DeclaredBytes.read(in, in.remaining());
    return SerializedForm.read(versions.plain(NO_ROW, stored), 0, plain);
  }

  /** Reads the value of a map's entry, whose conversion may depend on the entry's key. */
  public T read(byte[] row, byte[] stored) {
    try {
      return SerializedForm.read(versions.currentRow(row, stored), versions.tag().length, plain);
    } catch (IOException e) {
      throw new StateAccessException("cannot read a " + schema(), e);
    }
  }

  @Override
  public String schema() {
    return plain.schema();
  }
}
