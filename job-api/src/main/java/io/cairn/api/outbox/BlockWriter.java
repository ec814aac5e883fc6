package io.cairn.api.outbox;

import io.cairn.api.Serializer;
import io.cairn.encoding.bytes.ByteWriter;
import java.io.IOException;

/**
 * Serializes records into a byte array, called a <em>block</em>. Each record is stored as its
 * length (4 bytes, big-endian) followed by its bytes. This class is not thread-safe.
 */
final class BlockWriter<R> {
  private final Serializer<R> form;
  private final ByteWriter bytes = new ByteWriter(2 * Outbox.BLOCK_BYTES);
  private int records;

  BlockWriter(Serializer<R> form) {
    this.form = form;
  }

  void add(R record) throws IOException {
    int begin = bytes.length();
    bytes.writeInt(0);
    form.write(record, bytes);
    bytes.setInt(begin, bytes.length() - begin - Integer.BYTES);
    records++;
  }

  int records() {
    return records;
  }

  int length() {
    return bytes.length();
  }

  boolean isEmpty() {
    return bytes.length() == 0;
  }

  /** Returns the block and begins a new one. */
  byte[] take() {
    byte[] block = bytes.copy();
    bytes.clear();
    records = 0;
    return block;
  }
}
