package io.cairn.storage.state;

import java.util.Arrays;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * What the {@link RowCache} has no place for, of the last thousand rows or so of a state: those
 * that are larger, and those that are not there at all. A join asks for the same few again and
 * again, such as an auction for each of its bids. Each row has one place, by its hash. Of the
 * store's owner thread.
 */
final class RecentRows {
  private static final int PLACES = 1_024;

  /** So a state takes 2 MiB at most. */
  private static final int MOST_ROW_BYTES = 2_048;

  /** Of three objects. */
  private static final int OVERHEAD_BYTES = 64;

  /** The budget is of all threads, so it is asked seldom. */
  private static final int STEP_BYTES = 16 << 10;

  /** A row, and its value; null: it is not there. Nobody changes the arrays. */
  @SuppressWarnings("ArrayRecordComponent") // never compared
  record Known(int hash, byte[] row, byte @Nullable [] value) {}

  private final AtomicLong budget;
  private final @Nullable Known[] places = new Known[PLACES];
  private int usedBytes;
  private int takenBytes;

  /** Shares the budget of the row caches. */
  RecentRows(AtomicLong budget) {
    this.budget = budget;
  }

  /** Null if nothing is known of the row here. */
  @Nullable Known get(byte[] row, int hash) {
    Known known = places[hash & (PLACES - 1)];
    return known != null && known.hash == hash && Arrays.equals(known.row, row) ? known : null;
  }

  /** The row has this value now, or none. */
  void put(byte[] row, int hash, byte @Nullable [] value) {
    free(hash);
    int bytes = bytes(row, value);
    if (bytes <= MOST_ROW_BYTES && (usedBytes + bytes <= takenBytes || takeMore())) {
      usedBytes += bytes;
      places[hash & (PLACES - 1)] =
          new Known(hash, row.clone(), value == null ? null : value.clone());
    }
  }

  /** The row has a value that is not known here. */
  void remove(byte[] row, int hash) {
    if (usedBytes > 0 && get(row, hash) != null) {
      free(hash);
    }
  }

  private void free(int hash) {
    Known before = places[hash & (PLACES - 1)];
    if (before != null) {
      usedBytes -= bytes(before.row, before.value);
      places[hash & (PLACES - 1)] = null;
    }
  }

  private static int bytes(byte[] row, byte @Nullable [] value) {
    return OVERHEAD_BYTES + row.length + (value == null ? 0 : value.length);
  }

  private boolean takeMore() {
    long left = budget.get();
    if (left < STEP_BYTES || !budget.compareAndSet(left, left - STEP_BYTES)) {
      return false;
    }
    takenBytes += STEP_BYTES;
    return true;
  }

  /** Forgets all, and gives the memory back. */
  void close() {
    Arrays.fill(places, null);
    budget.addAndGet(takenBytes);
    takenBytes = 0;
    usedBytes = 0;
  }
}
