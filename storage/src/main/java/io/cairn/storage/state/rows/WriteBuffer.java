package io.cairn.storage.state.rows;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import java.util.Arrays;

/**
 * Buffers the latest writes to one keyed state before they are passed to RocksDB. Each write
 * applies to one <i>row</i>, which is a key-value pair in RocksDB. The buffer uses the binary
 * format of a RocksDB write batch, so hundreds of writes need only one native call. The buffer must
 * be flushed before a scan or a snapshot. Only the task thread that owns the state store may use
 * this class.
 *
 * <p>The format is defined in RocksDB's {@code write_batch.cc} and is also used in RocksDB's log
 * files. A batch starts with a sequence number (8 bytes) and the number of writes (4 bytes,
 * little-endian). Each write consists of a tag for its kind, the column family's id, the row's key
 * and the value. A deletion has no value. The key and the value are each preceded by their length.
 * Ids and lengths are varints with 7 bits per byte, lowest bits first.
 */
public final class WriteBuffer {

  /**
   * The maximum number of buffered writes. With this many writes per batch, the cost of the native
   * call is negligible.
   */
  static final int MAX_WRITES = 512;

  /**
   * The maximum total size of the buffered writes. A single write that is larger bypasses the
   * buffer.
   */
  static final int MAX_BYTES = 64 * 1024;

  /**
   * The limits are this many times higher for {@linkplain #addUnindexed unindexed writes}, which
   * come in large groups. The more writes are sorted together, the closer each lies to the one
   * before it in the memtable.
   */
  private static final int UNINDEXED_FACTOR = 4;

  /** The buffer starts small, so that a rarely used state needs little memory. */
  private static final int FIRST_BYTES = 512;

  private static final int HEADER_BYTES = Long.BYTES + Integer.BYTES;
  private static final int COUNT_AT = Long.BYTES;
  private static final int LONGEST_NUMBER = 5;

  /**
   * The number of slots in the hash table {@link #index}. It must be a power of two. It must also
   * be at least twice the number of writes, so that probe sequences are short.
   */
  private static final int INDEX_SIZE = 4 * MAX_WRITES;

  private static final VarHandle LITTLE_ENDIAN =
      MethodHandles.byteArrayViewVarHandle(int[].class, ByteOrder.LITTLE_ENDIAN);

  private final int family;
  private byte[] data = new byte[FIRST_BYTES];

  /** A hash table that maps each row to the offset of its latest write. An empty slot holds 0. */
  private final int[] index = new int[INDEX_SIZE];

  private RowOrder order = new RowOrder(MAX_WRITES);

  /** The offset of each write, followed by the end offset of the last write. */
  private int[] begins = new int[MAX_WRITES + 1];

  private int length = HEADER_BYTES;
  private int count;
  private boolean isIndexed;

  /** The kind of the latest buffered write to a row. */
  public enum Kind {
    /** No write is buffered, so RocksDB has the row's current value. */
    NONE((byte) -1),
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
    return count < MAX_WRITES && HEADER_BYTES + MAX_BYTES - length >= bytesOf(row, value);
  }

  /** Works like {@link #hasRoom} for an unindexed write. */
  public boolean hasRoomUnindexed(int row, int value) {
    return count < begins.length - 1
        && UNINDEXED_FACTOR * MAX_BYTES - length >= bytesOf(row, value);
  }

  /** Returns whether a write with these key and value lengths fits into an empty buffer. */
  public static boolean fits(int row, int value) {
    return bytesOf(row, value) <= MAX_BYTES;
  }

  /** Adds a write. The caller must check {@link #hasRoom} first. */
  public void add(Kind kind, byte[] row, int hash, byte[] value) {
    int at = length;
    begin(kind, row.length, value.length);
    append(row, 0, row.length);
    finish(kind, value, 0, value.length);
    index[slotOf(row, hash)] = at;
    isIndexed = true;
  }

  /**
   * Adds a write that {@link #kindOf} will not find. The row's key and its value are parts of one
   * array. The caller must check {@link #hasRoomUnindexed} first.
   */
  public void addUnindexed(
      Kind kind, byte[] bytes, int row, int rowLength, int value, int valueLength) {
    begin(kind, rowLength, valueLength);
    append(bytes, row, rowLength);
    finish(kind, bytes, value, valueLength);
  }

  private void begin(Kind kind, int rowLength, int valueLength) {
    int needed = length + bytesOf(rowLength, valueLength);
    if (needed > data.length) {
      data = Arrays.copyOf(data, Math.max(needed, 2 * data.length));
    }
    begins[count] = length;
    data[length++] = kind.tag;
    number(family);
    number(rowLength);
    order.add(length, rowLength);
  }

  private void finish(Kind kind, byte[] bytes, int value, int valueLength) {
    if (kind != Kind.DELETION) {
      number(valueLength);
      append(bytes, value, valueLength);
    }
    count++;
    begins[count] = length;
  }

  /** Returns the kind of the latest buffered write to a row. */
  public Kind kindOf(byte[] row, int hash) {
    int at = count == 0 ? 0 : index[slotOf(row, hash)];
    if (at == 0) {
      return Kind.NONE;
    }
    byte tag = data[at];
    if (tag == Kind.VALUE.tag) {
      return Kind.VALUE;
    }
    return tag == Kind.DELETION.tag ? Kind.DELETION : Kind.MERGE;
  }

  /** Returns the value of a row whose latest write is of the kind {@link Kind#VALUE}. */
  public byte[] valueOf(byte[] row, int hash) {
    int at = rowAt(index[slotOf(row, hash)]) + row.length;
    int size = numberAt(at);
    int from = at + sizeOf(size);
    return Arrays.copyOfRange(data, from, from + size);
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
    if (count == begins.length - 1 && count < UNINDEXED_FACTOR * MAX_WRITES && !isIndexed) {
      begins = new int[2 * count + 1];
      order = new RowOrder(2 * count);
    }
    length = HEADER_BYTES;
    count = 0;
    order.clear();
    if (isIndexed) {
      Arrays.fill(index, 0);
      isIndexed = false;
    }
  }

  /** Returns the row's slot in the index, or the empty slot where the row would be inserted. */
  private int slotOf(byte[] row, int hash) {
    int slot = hash & (INDEX_SIZE - 1);
    while (index[slot] != 0 && !holds(index[slot], row)) {
      slot = (slot + 1) & (INDEX_SIZE - 1);
    }
    return slot;
  }

  private boolean holds(int at, byte[] row) {
    int size = numberAt(at + 1 + sizeOf(family));
    int from = rowAt(at);
    return size == row.length && Arrays.equals(data, from, from + size, row, 0, size);
  }

  private int rowAt(int at) {
    int size = at + 1 + sizeOf(family);
    return size + sizeOf(numberAt(size));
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

  private int numberAt(int at) {
    int value = 0;
    int next = at;
    int shift = 0;
    while (data[next] < 0) {
      value |= (data[next++] & 0x7f) << shift;
      shift += 7;
    }
    return value | data[next] << shift;
  }

  private static int sizeOf(int number) {
    int size = 1;
    for (int rest = number >>> 7; rest > 0; rest >>>= 7) {
      size++;
    }
    return size;
  }

  private static int bytesOf(int row, int value) {
    return 1 + 3 * LONGEST_NUMBER + row + value;
  }
}
