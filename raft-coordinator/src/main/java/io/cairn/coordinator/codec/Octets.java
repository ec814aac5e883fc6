package io.cairn.coordinator.codec;

import com.google.protobuf.WireFormat;
import java.util.Arrays;
import java.util.zip.CRC32C;

/** Bytes as protobuf lays them out, in an array that grows. Of one writer, on one thread. */
final class Octets {
  private static final int LONGEST_VARINT = 10;

  private byte[] bytes;
  private int size;

  Octets(int expected) {
    this.bytes = new byte[expected];
  }

  int size() {
    return size;
  }

  byte[] toArray() {
    return Arrays.copyOf(bytes, size);
  }

  /** The checksum of what is written so far. */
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

  /** The lowest bytes of the value, the lowest first. */
  void fixed(long value, int octets) {
    room(octets);
    for (int i = 0; i < octets; i++) {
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

  /** A field with these bytes, a text or a message. */
  void field(int field, byte[] content) {
    tag(field, WireFormat.WIRETYPE_LENGTH_DELIMITED);
    varint(content.length);
    raw(content);
  }

  /** What is written from now on until {@link #end} is the content of this field. */
  int begin(int field) {
    tag(field, WireFormat.WIRETYPE_LENGTH_DELIMITED);
    return size;
  }

  /** Ends what {@link #begin} began there: only now its length is known, and put before it. */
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

  /** Takes back what was written behind that size. */
  void cutTo(int earlier) {
    size = earlier;
  }

  private void room(int more) {
    if (size + more > bytes.length) {
      bytes = Arrays.copyOf(bytes, 2 * bytes.length + more);
    }
  }
}
