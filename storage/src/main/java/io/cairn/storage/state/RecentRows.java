package io.cairn.storage.state;

import java.util.Arrays;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * Caches the results of about a thousand recent lookups in one state. It covers the results that
 * the {@link RowCache} cannot hold: rows that are too large for that cache, and rows that do not
 * exist. This helps joins, which look up the same few rows repeatedly. For example, a join looks up
 * the same auction for each of its bids.
 *
 * <p>The cache is direct-mapped: a row's hash determines its only slot. Only the store's owner
 * thread may use this class.
 */
final class RecentRows {
  private static final int SLOTS = 1_024;

  /** The maximum size of a cached row, which limits the cache to 2 MiB per state. */
  private static final int MAX_ROW_BYTES = 2_048;

  /** The estimated overhead of the three Java objects of a cached row. */
  private static final int OVERHEAD_BYTES = 64;

  /**
   * Memory is reserved from the budget in steps of this size. Reserving it row by row would be
   * slow, because all threads contend for the budget.
   */
  private static final int STEP_BYTES = 16 << 10;

  /** A cached row. The value is null if the row does not exist. The arrays must not be changed. */
  @SuppressWarnings("ArrayRecordComponent") // Instances are never compared.
  record Known(int hash, byte[] row, byte @Nullable [] value) {}

  private final AtomicLong budget;
  private final @Nullable Known[] slots = new Known[SLOTS];
  private int usedBytes;
  private int takenBytes;

  /** Creates an empty cache that takes its memory from the shared budget of the row caches. */
  RecentRows(AtomicLong budget) {
    this.budget = budget;
  }

  /** Returns the cached entry of a row, or null if the row is not cached. */
  @Nullable Known get(byte[] row, int hash) {
    Known known = slots[hash & (SLOTS - 1)];
    return known != null && known.hash == hash && Arrays.equals(known.row, row) ? known : null;
  }

  /** Caches the current value of a row. A null value records that the row does not exist. */
  void put(byte[] row, int hash, byte @Nullable [] value) {
    free(hash);
    int bytes = bytes(row, value);
    if (bytes <= MAX_ROW_BYTES && (usedBytes + bytes <= takenBytes || takeMore())) {
      usedBytes += bytes;
      slots[hash & (SLOTS - 1)] =
          new Known(hash, row.clone(), value == null ? null : value.clone());
    }
  }

  /** Removes a row from the cache. */
  void remove(byte[] row, int hash) {
    if (usedBytes > 0 && get(row, hash) != null) {
      free(hash);
    }
  }

  private void free(int hash) {
    Known before = slots[hash & (SLOTS - 1)];
    if (before != null) {
      usedBytes -= bytes(before.row, before.value);
      slots[hash & (SLOTS - 1)] = null;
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

  /** Empties the cache and returns its memory to the budget. */
  void close() {
    Arrays.fill(slots, null);
    budget.addAndGet(takenBytes);
    takenBytes = 0;
    usedBytes = 0;
  }
}
