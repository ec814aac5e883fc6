package io.cairn.storage.state;

import java.util.List;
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
 * <p>RocksDB never freezes a memtable by itself, because its limits are set higher than Cairn's.
 * Only this class does so. Cairn can therefore keep writes made after a barrier out of the files
 * until the {@link BarrierCut} is captured. Only the store's owner thread may use this class.
 */
final class Memtables implements AutoCloseable {

  private static final String ACTIVE_BYTES = "rocksdb.cur-size-active-mem-table";
  private static final String ACTIVE_ROWS = "rocksdb.num-entries-active-mem-table";

  private final RocksDB db;
  private final List<ColumnFamilyHandle> families;

  // Let RocksDB stall writers when too many memtables are frozen, as it does for its own flushes.
  private final FlushOptions freezing =
      new FlushOptions().setWaitForFlush(false).setAllowWriteStall(true);
  private final FlushOptions flushing = new FlushOptions();

  /**
   * Creates an instance. The caller remains responsible for closing the database and handles.
   *
   * @param families the database's live list of column families, which may grow later
   */
  Memtables(RocksDB db, List<ColumnFamilyHandle> families) {
    this.db = db;
    this.families = families;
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

  /** Freezes a column family's active memtable, so that later writes go to a new one. */
  void freeze(ColumnFamilyHandle family) throws RocksDBException {
    freeze(List.of(family));
  }

  /** Freezes the active memtables of all column families. */
  void freeze() throws RocksDBException {
    freeze(families);
  }

  /**
   * Freezes memtables without waiting for their flush. During a write stall, RocksDB rejects such a
   * non-blocking flush. This method then falls back to a blocking flush.
   */
  private void freeze(List<ColumnFamilyHandle> which) throws RocksDBException {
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
    db.flush(flushing, families);
  }

  @Override
  public void close() {
    freezing.close();
    flushing.close();
  }
}
