package io.cairn.storage.state.rows;

import java.util.Arrays;

/**
 * Sorts the writes of a RocksDB write batch into approximate order of their row keys. A <i>row</i>
 * is a key-value pair in RocksDB. For each insert into a memtable, RocksDB starts its search at the
 * position of the previous insert, so sorted writes are much faster than random ones. Writes to the
 * same row keep their order. Only the task thread that owns the state store may use this class.
 *
 * <p>For sorting, each write is represented by one long with three parts: the row's key group (2
 * bytes), a sample of the row key (4 bytes), and the write's index in the batch (2 bytes). The
 * sample starts at the first position after the key group at which the batch's row keys differ.
 * Writes with the same key group and the same sample stay in their original order. That is still
 * correct, but makes their inserts slower.
 */
public final class RowOrder {

  /** The maximum number of writes, because a write's index must fit into two bytes. */
  static final int MAX_WRITES = 1 << Short.SIZE;

  private static final int GROUP_BYTES = Short.BYTES;

  private final long[] numbers;
  private final int[] rowFrom;
  private final int[] rowLength;
  private int count;

  public RowOrder(int most) {
    if (most > MAX_WRITES) {
      throw new IllegalArgumentException(most + " writes are too many to sort");
    }
    numbers = new long[most];
    rowFrom = new int[most];
    rowLength = new int[most];
  }

  public void clear() {
    count = 0;
  }

  /** Adds a write, given the position and length of its row key in the batch's buffer. */
  public void add(int from, int length) {
    rowFrom[count] = from;
    rowLength[count] = length;
    count++;
  }

  /** Sorts the writes. Afterwards, {@link #write} returns them in sorted order. */
  public void sort(byte[] data) {
    int differ = firstDifference(data);
    for (int i = 0; i < count; i++) {
      long group = bytesAsNumber(data, i, 0, GROUP_BYTES);
      long rest = bytesAsNumber(data, i, differ, Integer.BYTES);
      numbers[i] = group << 48 | rest << Short.SIZE | i;
    }
    // Key groups are below 0x8000, so none of the longs is negative.
    Arrays.sort(numbers, 0, count);
  }

  /** Returns the original index of the write at the given position of the sorted order. */
  public int write(int place) {
    return (int) (numbers[place] & 0xffff);
  }

  /** Returns the first offset after the key group at which any two row keys differ. */
  private int firstDifference(byte[] data) {
    int differ = Integer.MAX_VALUE;
    for (int i = 1; i < count; i++) {
      int mismatch =
          Arrays.mismatch(
              data, rest(i), rowFrom[i] + rowLength[i], data, rest(0), rowFrom[0] + rowLength[0]);
      if (mismatch >= 0) {
        differ = Math.min(differ, mismatch);
      }
    }
    return differ == Integer.MAX_VALUE ? GROUP_BYTES : GROUP_BYTES + differ;
  }

  private int rest(int write) {
    return rowFrom[write] + Math.min(GROUP_BYTES, rowLength[write]);
  }

  /** Returns some bytes of a row key as a number. Bytes beyond the key's end count as zero. */
  private long bytesAsNumber(byte[] data, int write, int offset, int bytes) {
    long number = 0;
    for (int i = offset; i < offset + bytes; i++) {
      number = number << 8 | (i < rowLength[write] ? data[rowFrom[write] + i] & 0xff : 0);
    }
    return number;
  }
}
