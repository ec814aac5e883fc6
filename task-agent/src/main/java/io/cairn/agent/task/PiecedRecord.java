package io.cairn.agent.task;

import io.cairn.encoding.bytes.ByteReader;
import java.io.IOException;

/** A record that comes in several buffers, as far as it has come; see {@link Elements}. */
final class PiecedRecord {
  private final byte[] bytes;
  private int length;

  private PiecedRecord(int size) {
    this.bytes = new byte[size];
  }

  /** Of so many bytes, none of which has come. */
  static PiecedRecord of(long size) throws IOException {
    if (size < 1 || size > Elements.MAX_BYTES_IN_PIECES) {
      throw new IOException("a record of " + size + " bytes in pieces");
    }
    return new PiecedRecord((int) size);
  }

  /**
   * Adds the next piece.
   *
   * @param left how much the sender says is missing with it
   */
  void add(long left, byte[] from, int at, int size) throws IOException {
    if (left != bytes.length - length || size > left) {
      throw new IOException(
          "a piece of %d bytes, %d left, after %d of %d"
              .formatted(size, left, length, bytes.length));
    }
    System.arraycopy(from, at, bytes, length, size);
    length += size;
  }

  boolean isWhole() {
    return length == bytes.length;
  }

  /** Of a whole one. */
  ByteReader input() {
    return new ByteReader(bytes, 0, length);
  }
}
