package io.cairn.storage.state.rows;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;

/**
 * Hashes RocksDB keys for the in-memory hash tables of this package. The hashes are never stored,
 * so the function may change between releases.
 */
public final class RowHash {

  private static final VarHandle LONGS =
      MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.LITTLE_ENDIAN);
  private static final long MULTIPLIER = 0x9e3779b97f4a7c15L;

  private RowHash() {}

  public static int of(byte[] row) {
    return of(row, 0, row.length);
  }

  public static int of(byte[] bytes, int from, int length) {
    long hash = length;
    int at = from;
    int end = from + length;
    // Two independent chains of multiplications take as long as one.
    long second = 0;
    for (; end - at >= 2 * Long.BYTES; at += 2 * Long.BYTES) {
      hash = mix(hash ^ (long) LONGS.get(bytes, at));
      second = mix(second + (long) LONGS.get(bytes, at + Long.BYTES));
    }
    hash += Long.rotateLeft(second, Integer.SIZE - 1);
    for (; end - at >= Long.BYTES; at += Long.BYTES) {
      hash = mix(hash ^ (long) LONGS.get(bytes, at));
    }
    long rest = 0;
    for (; at < end; at++) {
      rest = rest << 8 | (bytes[at] & 0xff);
    }
    hash = mix(hash ^ rest);
    return (int) (hash >>> 32);
  }

  private static long mix(long value) {
    long mixed = value * MULTIPLIER;
    return mixed ^ mixed >>> 29;
  }
}
