package io.cairn.coordinator.codec;

import com.google.protobuf.WireFormat;
import java.util.Arrays;
import java.util.zip.CRC32C;

/**
 * A growing byte array with methods for writing protobuf's wire format. Only one thread may use an
 * instance.
 */
final class WireBuffer {
  private static final int LONGEST_VARINT = 10;

  private byte[] bytes;
  private int size;

  WireBuffer(int expected) {
    this.bytes = new byte[expected];
  }

  int size() {
    return size;
  }

  byte[] toArray() {
    return Arrays.copyOf(bytes, size);
  }

  /** Returns the checksum of the bytes written so far. */
  int crc32c() {
    CRC32C crc = new CRC32C();
    crc.update(bytes, 0, size);
    return (int) crc.getValue();
  }

  void varint(long value) {
    room(LONGEST_VARINT);
    size = varint(value, size);
  }

  private int varint(long value, int at) {
    int next = at;
    long rest = value;
    while ((rest & ~0x7fL) != 0) {
      bytes[next++] = (byte) (rest | 0x80);
      rest >>>= 7;
    }
    bytes[next++] = (byte) rest;
    return next;
  }

  /** Writes the {@code width} least significant bytes of the value, in little-endian order. */
  void fixed(long value, int width) {
    room(width);
    for (int i = 0; i < width; i++) {
      bytes[size++] = (byte) (value >> (Byte.SIZE * i));
    }
  }

  void tag(int field, int wireType) {
    varint((long) field << 3 | wireType);
  }

  void raw(byte[] more) {
    room(more.length);
    System.arraycopy(more, 0, bytes, size, more.length);
    size += more.length;
  }

  /** Writes a length-delimited field with this content. */
  void field(int field, byte[] content) {
    tag(field, WireFormat.WIRETYPE_LENGTH_DELIMITED);
    varint(content.length);
    raw(content);
  }

  /**
   * Begins a length-delimited field. Everything written until {@link #end} becomes its content.
   * Returns the position that must be passed to {@link #end}.
   */
  int begin(int field) {
    tag(field, WireFormat.WIRETYPE_LENGTH_DELIMITED);
    return size;
  }

  /** Ends the field that {@link #begin} started, and inserts its length before its content. */
  void end(int begun) {
    int length = size - begun;
    int before = 1;
    for (int rest = length >>> 7; rest != 0; rest >>>= 7) {
      before++;
    }
    room(before);
    System.arraycopy(bytes, begun, bytes, begun + before, length);
    varint(length, begun);
    size += before;
  }

  /** Discards everything that was written after this position. */
  void cutTo(int earlier) {
    size = earlier;
  }

  private void room(int more) {
    if (size + more > bytes.length) {
      bytes = Arrays.copyOf(bytes, 2 * bytes.length + more);
    }
  }
}
