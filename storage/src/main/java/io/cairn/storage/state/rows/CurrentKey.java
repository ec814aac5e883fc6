package io.cairn.storage.state.rows;

import io.cairn.api.KeyGroupRange;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import org.jspecify.annotations.Nullable;

/**
 * Holds the current key, which is the record key that all keyed states of a store currently refer
 * to. Only the task thread that owns the state store may use this class.
 *
 * <p>A <i>row</i> is a key-value pair in RocksDB. The RocksDB keys of all rows that belong to one
 * record key start with the same prefix, and this class holds the current key in the form of that
 * prefix. The prefix consists of the key group (2 bytes), the length of the serialized key (4
 * bytes) and the serialized key. Numbers are big-endian.
 */
public final class CurrentKey {

  /** The number of prefix bytes before the serialized key. */
  public static final int HEADER_BYTES = Short.BYTES + Integer.BYTES;

  private static final VarHandle GROUP =
      MethodHandles.byteArrayViewVarHandle(short[].class, ByteOrder.BIG_ENDIAN);
  private static final VarHandle LENGTH =
      MethodHandles.byteArrayViewVarHandle(int[].class, ByteOrder.BIG_ENDIAN);

  private final KeyGroupRange range;
  private byte @Nullable [] prefix;

  public CurrentKey(KeyGroupRange range) {
    this.range = range;
  }

  public void set(byte[] key, int keyGroup) {
    set(key, key.length, keyGroup);
  }

  /** Sets the current key to a copy of the first {@code length} bytes of the array. */
  public void set(byte[] bytes, int length, int keyGroup) {
    if (!range.contains(keyGroup)) {
      throw new IllegalArgumentException(
          "key group " + keyGroup + " does not belong to this task, which owns " + range);
    }
    prefix = prefixOf(bytes, length, keyGroup);
  }

  /** Returns the prefix that all rows of a key share. */
  public static byte[] prefixOf(byte[] bytes, int length, int keyGroup) {
    byte[] prefix = new byte[HEADER_BYTES + length];
    GROUP.set(prefix, 0, (short) keyGroup);
    LENGTH.set(prefix, Short.BYTES, length);
    System.arraycopy(bytes, 0, prefix, HEADER_BYTES, length);
    return prefix;
  }

  public void clear() {
    prefix = null;
  }

  public byte[] prefix() {
    if (prefix == null) {
      throw new IllegalStateException("no current key: call setCurrentKey first");
    }
    return prefix;
  }

  public int group() {
    return (short) GROUP.get(prefix(), 0);
  }

  public KeyGroupRange range() {
    return range;
  }

  /**
   * Returns the two bytes with which the keys of all rows in a key group begin. Callers also pass
   * the number after a key group, to get an exclusive upper bound. That number always fits into two
   * bytes, because the highest key group is 0x7fff.
   */
  public static byte[] groupPrefix(int keyGroup) {
    return new byte[] {(byte) (keyGroup >>> 8), (byte) keyGroup};
  }
}
