package io.cairn.agent.task;

import io.cairn.api.Serializer;
import io.cairn.encoding.bytes.ByteWriter;
import java.io.IOException;

/** Serializes one value at a time into a reused array. This class is not thread-safe. */
final class RecordEncoder<T> {
  private final Serializer<T> serializer;
  private final ByteWriter out = new ByteWriter();

  RecordEncoder(Serializer<T> serializer) {
    this.serializer = serializer;
  }

  /** Serializes a value. {@link #bytes} and {@link #length} describe it until the next call. */
  void encode(T value) throws IOException {
    out.clear();
    try {
      serializer.write(value, out);
    } catch (NullPointerException e) {
      // Null is not rejected up front, because a job's own serializer may be able to write it.
      throw value == null ? new NullPointerException("a record must not be null") : e;
    }
  }

  byte[] bytes() {
    return out.bytes();
  }

  int length() {
    return out.length();
  }
}
