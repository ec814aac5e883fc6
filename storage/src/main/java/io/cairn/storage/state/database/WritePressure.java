package io.cairn.storage.state.database;

import io.cairn.storage.state.value.StateAccessException;
import java.io.InterruptedIOException;
import org.jspecify.annotations.Nullable;
import org.rocksdb.ColumnFamilyHandle;
import org.rocksdb.RocksDBException;

/**
 * Decides when the RocksDB memtables of a state store are frozen, and when the writing thread has
 * to wait. <i>Freezing</i> a memtable ends the writes to it and lets RocksDB flush it to a file in
 * the background. Only the task thread that owns the store may use this class.
 *
 * <p>The first purpose is to keep the memtables of all stores in the process within their common
 * memory budget. A memtable is frozen when it is full. When all memtables together are close to the
 * budget, a store that is being written to also freezes its largest memtable. When they exceed the
 * budget, such a store flushes its own memtables and waits for that flush. RocksDB's built-in write
 * stall is not used for this, because it would also wait for the flushes of other stores, whose
 * disk may be full.
 *
 * <p>The second purpose is to keep writes that were made after a checkpoint barrier out of the
 * snapshot. At the barrier, a {@link BarrierFiles}, or <i>collection</i>, begins to wait until the
 * earlier writes are in files. The collection is <i>captured</i> once it has recorded the list of
 * those files. Until then, no memtable is frozen, and newer writes accumulate in memory. If a
 * memtable reaches {@link #MAX_BYTES} or the budget is exceeded, the writing thread waits until the
 * collection is captured.
 */
final class WritePressure {

  /**
   * A memtable counts as full when it has this many <i>rows</i>, which are key-value pairs. The
   * limit exists because inserts get slower as a memtable grows.
   */
  private static final int FULL_ROWS = 50_000;

  /**
   * A memtable below this size never counts as full, however many rows it has. Flushing it would
   * create a small file, and every additional file slows down reads.
   */
  private static final long MIN_BYTES = 4L << 20;

  /**
   * The maximum size of a memtable. It applies even while a collection has not been captured yet.
   * At a write rate of 32 MiB/s, a memtable of this size can absorb one second of writes.
   */
  static final long MAX_BYTES = 32L << 20;

  /**
   * The size at which RocksDB would freeze a memtable by itself. This size is never reached,
   * because this class already freezes a memtable at {@link #MAX_BYTES}. Between two checks, a
   * memtable grows by less than {@link #BYTES_PER_CHECK}.
   */
  static final long ROCKSDB_LIMIT_BYTES = 36L << 20;

  /** The memtable sizes are checked each time that this many bytes have been written. */
  private static final int BYTES_PER_CHECK = 128 << 10;

  /** The approximate overhead of one row in a memtable. */
  private static final int ROW_OVERHEAD_BYTES = 64;

  private final StateResources resources;
  private final Memtables memtables;
  private long uncheckedBytes;
  private long reportedBytes;
  private @Nullable BarrierFiles collection;
  private long waitedNanos;

  WritePressure(StateResources resources, Memtables memtables) {
    this.resources = resources;
    this.memtables = memtables;
  }

  /** Keeps later writes from being flushed until the given collection has been captured. */
  void keepApart(BarrierFiles taken) {
    collection = taken;
  }

  /**
   * Announces that rows are about to be written. This call may freeze a memtable, and it may block
   * the calling thread.
   *
   * @param bytes the total size of the rows' keys and values
   * @throws StateAccessException if the thread is interrupted while it waits. No data is lost.
   */
  void writing(int rows, int bytes) throws RocksDBException {
    uncheckedBytes += bytes + (long) rows * ROW_OVERHEAD_BYTES;
    if (uncheckedBytes >= BYTES_PER_CHECK) {
      uncheckedBytes = 0;
      check(bytes);
    }
  }

  /** Works like {@link #writing} for a range deletion in the family with this id. */
  void deletingRange(int family, int bytes) throws RocksDBException {
    writing(1, bytes);
    memtables.deletedRange(family);
  }

  /**
   * Waits until the running collection, if any, has been captured. Operations that change the
   * database's files directly must call this first.
   */
  void awaitCollection() {
    if (collection != null) {
      long begun = System.nanoTime();
      try {
        collection.awaitCaptured();
        waitedNanos += System.nanoTime() - begun;
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
        InterruptedIOException cause = new InterruptedIOException("waiting for a snapshot");
        throw new StateAccessException("cannot write keyed state", cause);
      }
      collection = null;
    }
  }

  /** Returns the total time that the task's thread has waited in {@link #awaitCollection}. */
  long waitedNanos() {
    return waitedNanos;
  }

  private void check(int bytes) throws RocksDBException {
    long sum = 0;
    long most = -1;
    ColumnFamilyHandle largest = null;
    ColumnFamilyHandle full = null;
    for (ColumnFamilyHandle family : memtables.families()) {
      long active = memtables.activeBytes(family);
      sum += active;
      if (active > most) {
        most = active;
        largest = family;
      }
      if (active >= MIN_BYTES && memtables.activeRows(family) >= FULL_ROWS) {
        full = family;
      }
    }
    if (most + bytes >= MAX_BYTES) {
      full = largest;
    }
    report(sum);
    if (collection != null) {
      boolean room = most + bytes < MAX_BYTES && !resources.areWriteBuffersOver();
      if (room && !collection.isCaptured()) {
        return;
      }
      awaitCollection();
    }
    if (resources.areWriteBuffersOver()) {
      memtables.flush();
      report(0);
    } else if (full != null) {
      freeze(full, sum);
    } else if (largest != null && resources.areWriteBuffersFull()) {
      freeze(largest, sum);
    }
  }

  /** Freezes one memtable. {@code sum} is the total size of this store's active memtables. */
  private void freeze(ColumnFamilyHandle family, long sum) throws RocksDBException {
    long bytes = memtables.activeBytes(family);
    memtables.freeze(family);
    report(sum - bytes);
  }

  /** Reports the total size of this store's active memtables to the shared resources. */
  private void report(long bytes) {
    resources.addActiveBytes(bytes - reportedBytes);
    reportedBytes = bytes;
  }

  /** Removes this store's memtables from the shared total when the store is closed. */
  void close() {
    report(0);
  }
}
