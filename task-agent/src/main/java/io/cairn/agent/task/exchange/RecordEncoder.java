package io.cairn.agent.task.exchange;

import io.cairn.api.Serializer;
import io.cairn.encoding.bytes.ByteWriter;
import java.io.IOException;

/** Serializes one value at a time into a reused array. This class is not thread-safe. */
public final class RecordEncoder<T> {
  private final Serializer<T> serializer;
  private final ByteWriter out = new ByteWriter();

  public RecordEncoder(Serializer<T> serializer) {
    this.serializer = serializer;
  }

  /** Serializes a value. {@link #bytes} and {@link #length} describe it until the next call. */
  public void encode(T value) throws IOException {
    out.clear();
    try {
      serializer.write(value, out);
    } catch (NullPointerException e) {
      // Null is not rejected up front, because a job's own serializer may be able to write it.
      throw value == null ? new NullPointerException("a record must not be null") : e;
    }
  }

  public byte[] bytes() {
    return out.bytes();
  }

  public int length() {
    return out.length();
  }
}
