package io.cairn.flink.adapter.state;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;

/** Hashes serialized keys for tables in memory. No result is ever stored. */
final class ByteHash {
  private static final VarHandle LONGS =
      MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.LITTLE_ENDIAN);
  private static final long MULTIPLIER = 0x9e3779b97f4a7c15L;

  private ByteHash() {}

  static int of(byte[] bytes, int offset, int length) {
    long mixed = length;
    int end = offset + length;
    int at = offset;
    for (; at <= end - Long.BYTES; at += Long.BYTES) {
      mixed = (Long.rotateLeft(mixed, 29) ^ (long) LONGS.get(bytes, at)) * MULTIPLIER;
    }
    for (; at < end; at++) {
      mixed = mixed * 257 + bytes[at];
    }
    return (int) (((mixed ^ mixed >>> Integer.SIZE) * MULTIPLIER) >>> Integer.SIZE);
  }
}
