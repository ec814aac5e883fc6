package io.cairn.agent.task;

import io.cairn.api.Serializer;
import io.cairn.encoding.bytes.ByteWriter;
import java.io.IOException;

/** Serializes one value at a time into an array that is used again. Of one thread. */
final class RecordEncoder<T> {
  private final Serializer<T> serializer;
  private final ByteWriter out = new ByteWriter();

  RecordEncoder(Serializer<T> serializer) {
    this.serializer = serializer;
  }

  /** Makes {@link #bytes} and {@link #length} hold the value, until the next call. */
  void encode(T value) throws IOException {
    out.clear();
    try {
      serializer.write(value, out);
    } catch (NullPointerException e) {
      // Not checked beforehand, because a job's own serializer may be able to write null.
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
