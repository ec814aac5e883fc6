package io.cairn.examples.flights.verdict;

import java.util.Arrays;

/**
 * The {@code update} lines of one key. They are held in one array of numbers, because a run has
 * millions of them. This class is not thread-safe.
 */
final class Updates {

  private static final int FIELDS = 4;
  private static final int FIRST_CAPACITY = 16;

  private long[] values = new long[FIRST_CAPACITY * FIELDS];
  private int size;

  /**
   * The values of one line.
   *
   * @param sequence the number of the flight within its key, from 1
   */
  record Update(long sequence, long delay, long total, long late) {}

  void add(long sequence, long delay, long total, long late) {
    int at = size * FIELDS;
    if (at == values.length) {
      values = Arrays.copyOf(values, Math.multiplyExact(values.length, 2));
    }
    values[at] = sequence;
    values[at + 1] = delay;
    values[at + 2] = total;
    values[at + 3] = late;
    size++;
  }

  int size() {
    return size;
  }

  /**
   * Returns all lines by sequence number. Lines with equal numbers stay in the order of reading.
   */
  Update[] sorted() {
    Update[] updates = new Update[size];
    for (int i = 0; i < size; i++) {
      int at = i * FIELDS;
      updates[i] = new Update(values[at], values[at + 1], values[at + 2], values[at + 3]);
    }
    Arrays.sort(updates, (a, b) -> Long.compare(a.sequence, b.sequence));
    return updates;
  }
}
