package io.cairn.storage.state.rows;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import java.util.Arrays;
import org.rocksdb.RocksIterator;

/**
 * A sequence of key-value pairs, called rows, in one byte array and sorted by key. Each row
 * consists of the length of its key, the length of its value, the key and the value. The static
 * methods work on such a sequence within any array, where a row is identified by its position.
 */
public final class PackedRows {

  /** The number of bytes before a row's key. */
  public static final int HEADER_BYTES = 2 * Integer.BYTES;

  /** The size at which a scan of the kind {@link Scan#LIMITED} ends. */
  private static final int LIMITED_BYTES = 1 << 20;

  private static final int FIRST_BYTES = 512;
  private static final byte[] NOTHING = {};

  private static final VarHandle INTS =
      MethodHandles.byteArrayViewVarHandle(int[].class, ByteOrder.nativeOrder());

  private byte[] data = NOTHING;
  private int length;
  private int count;
  private int last;

  /** What a scan of RocksDB reads. */
  public enum Scan {
    /** The keys only. The values are left empty. */
    KEYS,
    /** As many rows as were asked for. */
    ROWS,
    /** As many rows as were asked for, or fewer if they are large. */
    LIMITED
  }

  public byte[] data() {
    return data;
  }

  /** Returns the position after the last row. */
  public int length() {
    return length;
  }

  public int count() {
    return count;
  }

  /** Sets a buffer to the smallest key after the last row, and returns the buffer. */
  public EncodedKey afterLast(EncodedKey key) {
    return key.setAfter(data, keyOffset(last), keyLength(data, last));
  }

  /**
   * Replaces the content with the first rows of the source, which may be this object's own array.
   * Returns whether the source has no further rows.
   */
  public boolean copyFrom(byte[] source, int from, int until, int most) {
    int end = from;
    for (count = 0; count < most && end < until; count++) {
      last = end - from;
      end = next(source, end);
    }
    length = end - from;
    if (data.length < length) {
      data = Arrays.copyOfRange(source, from, end);
    } else {
      System.arraycopy(source, from, data, 0, length);
    }
    return end == until;
  }

  /** Adds the rows that an iterator finds, until this sequence has {@code most} rows. */
  public void addFrom(RocksIterator rows, int most, Scan kind) {
    while (rows.isValid() && count < most && (kind != Scan.LIMITED || length < LIMITED_BYTES)) {
      int key = keyOffset(length);
      makeRoom(key + 1);
      int keyLength = rows.key(data, key, data.length - key);
      if (makeRoom(key + keyLength + 1)) {
        rows.key(data, key, keyLength);
      }
      int value = key + keyLength;
      int valueLength = kind == Scan.KEYS ? 0 : rows.value(data, value, data.length - value);
      if (makeRoom(value + valueLength)) {
        rows.value(data, value, valueLength);
      }
      setLengths(data, length, keyLength, valueLength);
      last = length;
      length = value + valueLength;
      count++;
      rows.next();
    }
  }

  /** Makes the array at least this long, and returns whether it was shorter. */
  private boolean makeRoom(int bytes) {
    if (bytes >= 0 && bytes <= data.length) {
      return false;
    }
    if (bytes < 0) {
      throw new IllegalStateException("a batch of " + count + " rows is larger than 2 GiB");
    }
    data = Arrays.copyOf(data, Math.max(bytes, Math.max(FIRST_BYTES, 2 * data.length)));
    return true;
  }

  public static void setLengths(byte[] data, int at, int keyLength, int valueLength) {
    INTS.set(data, at, keyLength);
    INTS.set(data, at + Integer.BYTES, valueLength);
  }

  public static int keyOffset(int at) {
    return at + HEADER_BYTES;
  }

  public static int keyLength(byte[] data, int at) {
    return (int) INTS.get(data, at);
  }

  public static int valueOffset(byte[] data, int at) {
    return keyOffset(at) + keyLength(data, at);
  }

  public static int valueLength(byte[] data, int at) {
    return (int) INTS.get(data, at + Integer.BYTES);
  }

  /** Returns the position after a row. */
  public static int next(byte[] data, int at) {
    return valueOffset(data, at) + valueLength(data, at);
  }

  /**
   * Searches for a key among rows that all have the same prefix as the key. Returns the position of
   * the key's row. If there is none, returns the bitwise complement of the position where that row
   * would be inserted.
   */
  public static int search(byte[] data, int from, int until, EncodedKey key) {
    int skipped = key.prefixEnd();
    for (int at = from; at < until; at = next(data, at)) {
      int order =
          Arrays.compareUnsigned(
              data,
              keyOffset(at) + skipped,
              valueOffset(data, at),
              key.bytes(),
              skipped,
              key.length());
      if (order >= 0) {
        return order == 0 ? at : ~at;
      }
    }
    return ~until;
  }
}
