package io.cairn.statereader.rows;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import java.util.Arrays;
import java.util.Objects;

/** Reads the numbers and byte strings of RocksDB's formats from an array. */
final class LittleEndian {
  private static final VarHandle INTS =
      MethodHandles.byteArrayViewVarHandle(int[].class, ByteOrder.LITTLE_ENDIAN);
  private static final VarHandle LONGS =
      MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.LITTLE_ENDIAN);

  private final byte[] bytes;
  private int position;

  LittleEndian(byte[] bytes, int position) {
    this.bytes = bytes;
    this.position = position;
  }

  static int intAt(byte[] bytes, int position) {
    return (int) INTS.get(bytes, position);
  }

  static long longAt(byte[] bytes, int position) {
    return (long) LONGS.get(bytes, position);
  }

  int position() {
    return position;
  }

  void moveTo(int next) {
    position = next;
  }

  boolean hasMore() {
    return position < bytes.length;
  }

  long varLong() {
    long value = 0;
    for (int shift = 0; ; shift += 7) {
      byte next = bytes[position++];
      value |= (next & 0x7fL) << shift;
      if (next >= 0) {
        return value;
      }
    }
  }

  int varInt() {
    return (int) varLong();
  }

  /** Reads bytes that are preceded by their length. */
  byte[] string() {
    int length = varInt();
    Objects.checkFromIndexSize(position, length, bytes.length);
    position += length;
    return Arrays.copyOfRange(bytes, position - length, position);
  }
}
