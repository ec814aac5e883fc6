package io.cairn.storage.state.rows;

import io.cairn.api.bare.RowKey;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import java.util.Arrays;

/**
 * A reusable buffer that holds a {@link RowKey} in the form that RocksDB stores, together with the
 * key's hash. A row is one key-value pair of keyed state, and rows that are read together share a
 * key prefix. The stored form is the key group (2 bytes), the length of the prefix (4 bytes), the
 * prefix and the suffix. This is the layout of {@link CurrentKey}, with the prefix as the record
 * key.
 */
public final class EncodedKey {
  /** The maximum size of an entry's key and value together. Larger rows are not cached. */
  public static final int MAX_ENTRY_BYTES = 32 << 10;

  /** Distinguishes the key of a whole prefix from all keys of rows. No key group has this bit. */
  private static final int PREFIX_MARK = 0x80;

  private static final VarHandle GROUP =
      MethodHandles.byteArrayViewVarHandle(short[].class, ByteOrder.BIG_ENDIAN);
  private static final VarHandle LENGTH =
      MethodHandles.byteArrayViewVarHandle(int[].class, ByteOrder.BIG_ENDIAN);

  private byte[] bytes = {};
  private int length;
  private int hash;

  /** Sets this buffer to the key of a row. */
  public EncodedKey set(RowKey key) {
    resize(CurrentKey.HEADER_BYTES + key.length());
    GROUP.set(bytes, 0, (short) key.keyGroup());
    LENGTH.set(bytes, Short.BYTES, key.prefixLength());
    System.arraycopy(key.array(), key.offset(), bytes, CurrentKey.HEADER_BYTES, key.length());
    return hashed();
  }

  /** Sets this buffer to a key that is already in its stored form. */
  public EncodedKey set(byte[] key) {
    resize(key.length);
    System.arraycopy(key, 0, bytes, 0, length);
    return hashed();
  }

  /** Sets this buffer to the smallest key that is greater than an encoded key. */
  EncodedKey setAfter(byte[] key, int offset, int keyLength) {
    resize(keyLength + 1);
    System.arraycopy(key, offset, bytes, 0, keyLength);
    bytes[keyLength] = 0;
    return hashed();
  }

  /**
   * Sets this buffer to the cache key that stands for the whole prefix of the given encoded key.
   * Such a cache key is never written to RocksDB.
   */
  public EncodedKey setPrefixOf(byte[] key, int offset) {
    resize(prefixEnd(key, offset));
    System.arraycopy(key, offset, bytes, 0, length);
    bytes[0] = (byte) (bytes[0] | PREFIX_MARK);
    return hashed();
  }

  /** Points a view to an encoded key, and returns the view. */
  public static RowKey decode(byte[] key, int offset, int keyLength, RowKey view) {
    return view.set(
        (short) GROUP.get(key, offset),
        key,
        offset + CurrentKey.HEADER_BYTES,
        (int) LENGTH.get(key, offset + Short.BYTES),
        keyLength - CurrentKey.HEADER_BYTES);
  }

  /** Returns the array whose first {@link #length} bytes are the key. */
  public byte[] bytes() {
    return bytes;
  }

  /** Returns an array that begins with the key and these bytes. It is valid until the next call. */
  public byte[] followedBy(byte[] more, int offset, int moreLength) {
    int all = Math.addExact(length, moreLength);
    byte[] both = all <= bytes.length ? bytes : Arrays.copyOf(bytes, all);
    bytes = all <= MAX_ENTRY_BYTES ? both : bytes;
    System.arraycopy(more, offset, both, length, moreLength);
    return both;
  }

  public int length() {
    return length;
  }

  public int hash() {
    return hash;
  }

  public int keyGroup() {
    return (short) GROUP.get(bytes, 0) & Short.MAX_VALUE;
  }

  /** Returns the number of bytes before the suffix. */
  public int prefixEnd() {
    return prefixEnd(bytes, 0);
  }

  public byte[] toByteArray() {
    return Arrays.copyOf(bytes, length);
  }

  private static int prefixEnd(byte[] key, int offset) {
    return CurrentKey.HEADER_BYTES + (int) LENGTH.get(key, offset + Short.BYTES);
  }

  private void resize(int newLength) {
    length = newLength;
    if (bytes.length < newLength) {
      bytes = new byte[Math.max(newLength, 2 * bytes.length)];
    }
  }

  private EncodedKey hashed() {
    hash = RowHash.of(bytes, 0, length);
    return this;
  }
}
