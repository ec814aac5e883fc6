package io.cairn.storage.state.rows;

import java.util.Arrays;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * Caches the results of about a thousand recent row lookups in one keyed state. A <i>row</i> is a
 * key-value pair in RocksDB. This cache complements the {@link RowCache}, which can hold neither
 * large rows nor the fact that a row does not exist. It helps joins, which look up the same few
 * rows repeatedly. For example, a join of bids with auctions looks up the same auction for every
 * bid on that auction.
 *
 * <p>The cache is direct-mapped: the hash of a row's key determines the only slot that the row can
 * occupy. Only the task thread that owns the state store may use this class.
 */
public final class RecentRows {
  private static final int SLOTS = 1_024;

  /** The maximum size of a cached row, which limits the cache to 2 MiB per state. */
  private static final int MAX_ROW_BYTES = 2_048;

  /** The estimated overhead of the three Java objects of a cached row. */
  private static final int OVERHEAD_BYTES = 64;

  /**
   * Memory is reserved from the shared budget in steps of this size. Reserving memory for each row
   * separately would be slow, because the threads of all tasks contend for the budget.
   */
  private static final int STEP_BYTES = 16 << 10;

  /** A cached row. The value is null if the row does not exist. The arrays must not be changed. */
  @SuppressWarnings("ArrayRecordComponent")
  public // Instances are never compared.
  record Known(int hash, byte[] row, byte @Nullable [] value) {}

  private final AtomicLong budget;
  private final @Nullable Known[] slots = new Known[SLOTS];
  private int usedBytes;
  private int takenBytes;

  /**
   * Creates an empty cache.
   *
   * @param budget the number of bytes that all caches of this process together may still allocate
   */
  public RecentRows(AtomicLong budget) {
    this.budget = budget;
  }

  /** Returns the cached entry of a row, or null if the row is not cached. */
  public @Nullable Known get(byte[] row, int hash) {
    Known known = slots[hash & (SLOTS - 1)];
    return known != null && known.hash == hash && Arrays.equals(known.row, row) ? known : null;
  }

  /** Caches the current value of a row. A null value records that the row does not exist. */
  public void put(byte[] row, int hash, byte @Nullable [] value) {
    free(hash);
    int bytes = bytes(row, value);
    if (bytes <= MAX_ROW_BYTES && (usedBytes + bytes <= takenBytes || takeMore())) {
      usedBytes += bytes;
      slots[hash & (SLOTS - 1)] =
          new Known(hash, row.clone(), value == null ? null : value.clone());
    }
  }

  /** Removes a row from the cache. */
  public void remove(byte[] row, int hash) {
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
  public void close() {
    Arrays.fill(slots, null);
    budget.addAndGet(takenBytes);
    takenBytes = 0;
    usedBytes = 0;
  }
}
