package io.cairn.agent.task.exchange;

import io.cairn.encoding.bytes.ByteReader;
import java.io.IOException;

/** Reassembles a large record that arrives in several buffers. See {@link Elements}. */
public final class PiecedRecord {
  private final byte[] bytes;
  private int length;

  private PiecedRecord(int size) {
    this.bytes = new byte[size];
  }

  /** Returns an empty record that will have the given size in bytes. */
  static PiecedRecord of(long size) throws IOException {
    if (size < 1 || size > Elements.MAX_BYTES_IN_PIECES) {
      throw new IOException(
          "a record that is sent in pieces has an invalid size of " + size + " bytes");
    }
    return new PiecedRecord((int) size);
  }

  /**
   * Appends the next piece.
   *
   * @param left the number of bytes that remain according to the sender, including this piece
   */
  void add(long left, byte[] from, int at, int size) throws IOException {
    if (left != bytes.length - length || size > left) {
      throw new IOException(
          ("a piece of %d bytes does not fit its record: the sender says that %d bytes"
                  + " remain, but %d of %d have arrived")
              .formatted(size, left, length, bytes.length));
    }
    System.arraycopy(from, at, bytes, length, size);
    length += size;
  }

  public boolean isWhole() {
    return length == bytes.length;
  }

  /** Returns the record's bytes, without copying them. The record must be complete. */
  public byte[] bytes() {
    return bytes;
  }

  /** Returns a reader for the record's bytes. The record must be complete. */
  public ByteReader input() {
    return new ByteReader(bytes, 0, length);
  }

  /** Returns a record with the same pieces, to which further ones can be added separately. */
  public PiecedRecord copy() {
    PiecedRecord copy = new PiecedRecord(bytes.length);
    System.arraycopy(bytes, 0, copy.bytes, 0, length);
    copy.length = length;
    return copy;
  }
}
