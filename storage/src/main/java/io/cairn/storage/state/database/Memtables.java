package io.cairn.storage.state.database;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.rocksdb.ColumnFamilyHandle;
import org.rocksdb.FlushOptions;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.Status;

/**
 * Measures, freezes and flushes the memtables of one RocksDB database. Memtables are RocksDB's
 * in-memory write buffers. Each column family has one active memtable, which receives the writes. A
 * column family may also have frozen memtables, which RocksDB flushes to files in the background.
 *
 * <p>Only this class freezes memtables. RocksDB never freezes one by itself, because Cairn
 * configures RocksDB with size limits that are higher than Cairn's own. Cairn thus controls when
 * writes reach the files. After a checkpoint barrier, it keeps newer writes in memory until the
 * {@link BarrierFiles} has recorded which files belong to the snapshot.
 *
 * <p>Only the task thread that owns the state store may use this class.
 */
final class Memtables implements AutoCloseable {

  private static final String ACTIVE_BYTES = "rocksdb.cur-size-active-mem-table";
  private static final String ACTIVE_ROWS = "rocksdb.num-entries-active-mem-table";

  private static final String ACTIVE_DELETIONS = "rocksdb.num-deletes-active-mem-table";
  private static final String FROZEN = "rocksdb.num-immutable-mem-table";

  private final RocksDB db;
  private final List<ColumnFamilyHandle> families;

  // Let RocksDB stall writers when too many memtables are frozen, as it does for its own flushes.
  private final FlushOptions freezing =
      new FlushOptions().setWaitForFlush(false).setAllowWriteStall(true);
  private final FlushOptions flushing = new FlushOptions();

  /** The range deletions in each active memtable, by family id. RocksDB does not tell them. */
  private final Map<Integer, Long> rangeDeletions = new HashMap<>();

  private Runnable beforeFlush = () -> {};

  /**
   * Creates an instance. The caller remains responsible for closing the database and the column
   * families.
   *
   * @param families the database's own list of column families. It is not copied, so this class
   *     also sees column families that are added later.
   */
  Memtables(RocksDB db, List<ColumnFamilyHandle> families) {
    this.db = db;
    this.families = families;
  }

  /** Sets the action that runs whenever memtables are frozen. */
  void onFlush(Runnable action) {
    beforeFlush = action;
  }

  List<ColumnFamilyHandle> families() {
    return families;
  }

  /** Returns the size of a column family's active memtable, in bytes. */
  long activeBytes(ColumnFamilyHandle family) throws RocksDBException {
    return db.getLongProperty(family, ACTIVE_BYTES);
  }

  /** Returns the number of entries in the active memtable, including overwritten versions. */
  long activeRows(ColumnFamilyHandle family) throws RocksDBException {
    return db.getLongProperty(family, ACTIVE_ROWS);
  }

  /** Returns the number of deletions of single rows in the active memtable. */
  long deletions(ColumnFamilyHandle family) throws RocksDBException {
    return db.getLongProperty(family, ACTIVE_DELETIONS);
  }

  /** Returns the number of range deletions in the active memtable. */
  long rangeDeletions(ColumnFamilyHandle family) {
    return rangeDeletions.getOrDefault(family.getID(), 0L);
  }

  /** Counts a range deletion in the family with this id. */
  void deletedRange(int family) {
    rangeDeletions.merge(family, 1L, Long::sum);
  }

  /** Returns whether a frozen memtable has not been flushed yet. */
  boolean isFlushing() throws RocksDBException {
    return db.getAggregatedLongProperty(FROZEN) > 0;
  }

  /** Freezes a column family's active memtable, so that later writes go to a new one. */
  void freeze(ColumnFamilyHandle family) throws RocksDBException {
    freeze(List.of(family));
  }

  /** Freezes the active memtables of all column families. */
  void freeze() throws RocksDBException {
    freeze(families);
  }

  /**
   * Freezes memtables, normally without waiting until they have been flushed. While RocksDB is
   * stalling writes, it rejects a flush request that does not wait. In that case, this method
   * repeats the request and waits for the flush.
   */
  void freeze(List<ColumnFamilyHandle> which) throws RocksDBException {
    beforeFlush.run();
    which.forEach(family -> rangeDeletions.remove(family.getID()));
    try {
      db.flush(freezing, which);
    } catch (RocksDBException e) {
      if (e.getStatus() == null || e.getStatus().getCode() != Status.Code.TryAgain) {
        throw e;
      }
      db.flush(flushing, which);
    }
  }

  /** Freezes all memtables and waits until they have been flushed to files. */
  void flush() throws RocksDBException {
    beforeFlush.run();
    rangeDeletions.clear();
    db.flush(flushing, families);
  }

  @Override
  public void close() {
    freezing.close();
    flushing.close();
  }
}
