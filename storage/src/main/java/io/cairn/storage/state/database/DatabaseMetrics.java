package io.cairn.storage.state.database;

import io.cairn.storage.state.compaction.Compactor;
import io.cairn.storage.state.compaction.UnpacedMerges;
import io.cairn.storage.state.value.StateMetrics;
import org.jspecify.annotations.Nullable;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;

/** Measures the {@link StateMetrics} of a database. */
final class DatabaseMetrics {
  static final String LIVE_BYTES = "rocksdb.live-sst-files-size";
  static final String MEMTABLE_BYTES = "rocksdb.cur-size-all-mem-tables";

  private DatabaseMetrics() {}

  static StateMetrics of(RocksDB db, @Nullable Compactor compactor, UnpacedMerges merges) {
    try {
      // RocksDB counts only the compactions that it has chosen itself.
      long pendingBytes = db.getAggregatedLongProperty("rocksdb.estimate-pending-compaction-bytes");
      long running = db.getLongProperty("rocksdb.num-running-compactions");
      if (compactor != null) {
        Compactor.Load load = compactor.load();
        pendingBytes += load.inputBytes();
        running += load.compactions();
      }
      Compactor.Load merging = merges.load();
      pendingBytes += merging.inputBytes();
      running += merging.compactions();
      long fileBytes = db.getAggregatedLongProperty(LIVE_BYTES);
      return new StateMetrics(
          fileBytes, db.getAggregatedLongProperty(MEMTABLE_BYTES), pendingBytes, running);
    } catch (RocksDBException e) {
      return StateMetrics.NONE; // A task must not fail because of its metrics.
    }
  }
}
