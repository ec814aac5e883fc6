package io.cairn.storage.state.rows;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import java.util.Arrays;

/**
 * Buffers the latest writes to one keyed state before they are passed to RocksDB. Each write
 * applies to one <i>row</i>, which is a key-value pair in RocksDB. The buffer uses the binary
 * format of a RocksDB write batch, so hundreds of writes need only one native call. The buffer must
 * be flushed before a read, a scan or a snapshot. Only the task thread that owns the state store
 * may use this class.
 *
 * <p>The format is defined in RocksDB's {@code write_batch.cc} and is also used in RocksDB's log
 * files. A batch starts with a sequence number (8 bytes) and the number of writes (4 bytes,
 * little-endian). Each write consists of a tag for its kind, the column family's id, the row's key
 * and the value. A deletion has no value. The key and the value are each preceded by their length.
 * Ids and lengths are varints with 7 bits per byte, lowest bits first.
 */
public final class WriteBuffer {

  /**
   * The maximum number of buffered writes. The more writes are sorted together, the closer each
   * lies to the one before it in the memtable.
   */
  private static final int MAX_WRITES = 2_048;

  /**
   * The maximum total size of the buffered writes. A single write that is larger bypasses the
   * buffer.
   */
  private static final int MAX_BYTES = 256 << 10;

  /** The buffer starts small, so that a rarely used state needs little memory. */
  private static final int FIRST_BYTES = 512;

  private static final int FIRST_WRITES = 512;

  private static final int HEADER_BYTES = Long.BYTES + Integer.BYTES;
  private static final int COUNT_AT = Long.BYTES;
  private static final int LONGEST_NUMBER = 5;

  private static final VarHandle LITTLE_ENDIAN =
      MethodHandles.byteArrayViewVarHandle(int[].class, ByteOrder.LITTLE_ENDIAN);

  private final int family;
  private byte[] data = new byte[FIRST_BYTES];

  private RowOrder order = new RowOrder(FIRST_WRITES);

  /** The offset of each write, followed by the end offset of the last write. */
  private int[] begins = new int[FIRST_WRITES + 1];

  private int length = HEADER_BYTES;
  private int count;

  /** The kind of a write. */
  public enum Kind {
    DELETION((byte) 0x4),
    VALUE((byte) 0x5),
    /** The write appends to the row's value. */
    MERGE((byte) 0x6);

    private final byte tag;

    Kind(byte tag) {
      this.tag = tag;
    }
  }

  public WriteBuffer(int family) {
    this.family = family;
  }

  public boolean isEmpty() {
    return count == 0;
  }

  /** Returns the number of buffered writes. */
  public int count() {
    return count;
  }

  /** Returns whether a write with these key and value lengths fits into the remaining space. */
  public boolean hasRoom(int row, int value) {
    return count < begins.length - 1 && MAX_BYTES - length >= bytesOf(row, value);
  }

  /**
   * Adds a write. The row's key and its value are parts of one array. The caller must check {@link
   * #hasRoom} first.
   */
  public void add(Kind kind, byte[] bytes, int row, int rowLength, int value, int valueLength) {
    int needed = length + bytesOf(rowLength, valueLength);
    if (needed > data.length) {
      data = Arrays.copyOf(data, Math.max(needed, 2 * data.length));
    }
    begins[count] = length;
    data[length++] = kind.tag;
    number(family);
    number(rowLength);
    order.add(length, rowLength);
    append(bytes, row, rowLength);
    if (kind != Kind.DELETION) {
      number(valueLength);
      append(bytes, value, valueLength);
    }
    count++;
    begins[count] = length;
  }

  /** Returns a copy of all writes as a RocksDB write batch, approximately sorted by row key. */
  public byte[] batch() {
    order.sort(data);
    byte[] batch = new byte[length];
    LITTLE_ENDIAN.set(batch, COUNT_AT, count);
    int to = HEADER_BYTES;
    for (int i = 0; i < count; i++) {
      int write = order.write(i);
      int size = begins[write + 1] - begins[write];
      System.arraycopy(data, begins[write], batch, to, size);
      to += size;
    }
    return batch;
  }

  public void clear() {
    if (count == begins.length - 1 && count < MAX_WRITES) {
      begins = new int[2 * count + 1];
      order = new RowOrder(2 * count);
    }
    length = HEADER_BYTES;
    count = 0;
    order.clear();
  }

  private void append(byte[] bytes, int from, int size) {
    System.arraycopy(bytes, from, data, length, size);
    length += size;
  }

  private void number(int value) {
    int rest = value;
    while (rest > 0x7f) {
      data[length++] = (byte) (rest | 0x80);
      rest >>>= 7;
    }
    data[length++] = (byte) rest;
  }

  private static int bytesOf(int row, int value) {
    return 1 + 3 * LONGEST_NUMBER + row + value;
  }
}
