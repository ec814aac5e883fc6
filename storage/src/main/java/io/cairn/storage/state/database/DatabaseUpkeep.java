package io.cairn.storage.state.database;

import io.cairn.storage.state.compaction.CompactionSettings;
import io.cairn.storage.state.compaction.Compactor;
import io.cairn.storage.state.compaction.DeletedRows;
import io.cairn.storage.state.compaction.OutgrownFamilies;
import io.cairn.storage.state.compaction.RunLimits;
import io.cairn.storage.state.compaction.SstFile;
import io.cairn.storage.state.compaction.UnpacedMerges;
import io.cairn.storage.state.value.StateMetrics;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import org.rocksdb.ColumnFamilyHandle;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Decides who compacts a {@link StateDatabase}, and starts the compactions that RocksDB would leave
 * out. A {@link Compactor} runs all compactions of a large database. RocksDB itself compacts a
 * smaller one, and {@link UnpacedMerges} adds those that keep its files and its tombstones few.
 *
 * <p>Only the task thread that owns the state store may use this class.
 */
final class DatabaseUpkeep {
  private static final Logger LOG = LoggerFactory.getLogger(DatabaseUpkeep.class);

  private final RocksDB db;
  private final Path directory;
  private final DatabaseOptions options;
  private final CompactionSettings settings;
  private final List<ColumnFamilyHandle> families;
  private final Memtables memtables;
  private final DeletedRows deletedRows;
  private final SmallStateCleaning cleaning;
  private final UnpacedMerges merges;
  private @Nullable Compactor compactor;
  private RunLimits limits = new RunLimits(false, 0);

  DatabaseUpkeep(
      RocksDB db,
      Path directory,
      DatabaseOptions options,
      CompactionSettings settings,
      Memtables memtables) {
    this.db = db;
    this.directory = directory;
    this.options = options;
    this.settings = settings;
    this.memtables = memtables;
    this.families = memtables.families();
    this.deletedRows = new DeletedRows(db, directory, settings);
    this.cleaning = new SmallStateCleaning(memtables);
    this.merges = new UnpacedMerges(db, options.family().numLevels());
  }

  /** Begins the upkeep of a database that has been opened with these limits. */
  void start(RunLimits opened) throws RocksDBException {
    limits = opened;
    if (opened.paced()) {
      startCompactor(/* restored= */ true);
    }
    memtables.onFlush(this::beforeFlush);
  }

  /**
   * Hands the compactions to a {@link Compactor} once the database has become large, and returns to
   * the usual limits once the inherited runs have been compacted.
   */
  private void beforeFlush() {
    try {
      if (compactor == null
          && Compactor.isNeeded(
              db.getAggregatedLongProperty(DatabaseMetrics.LIVE_BYTES), settings)) {
        setLimits(limits.forCompactor());
        startCompactor(/* restored= */ false);
      }
      if (limits.inherited() > 0 && limits.forFiles(SstFile.live(db)).inherited() == 0) {
        setLimits(new RunLimits(limits.paced(), 0));
      }
    } catch (RocksDBException e) {
      // RocksDB could not write its options file. The next flush tries again.
      LOG.warn(
          "the options for compactions in {} cannot be changed yet: {}", directory, e.getMessage());
    }
    if (compactor != null) {
      compactor.flushing();
    }
  }

  private void setLimits(RunLimits changed) throws RocksDBException {
    for (ColumnFamilyHandle family : families) {
      changed.applyTo(db, family);
    }
    changed.applyTo(options.family());
    limits = changed;
  }

  private void startCompactor(boolean restored) throws RocksDBException {
    Compactor created = new Compactor(db, directory, settings, options.throttle());
    for (ColumnFamilyHandle family : families) {
      created.add(family);
    }
    created.start(restored);
    compactor = created;
  }

  /** Takes note of a new column family. */
  void created(ColumnFamilyHandle family) throws RocksDBException {
    if (compactor != null) {
      compactor.add(family);
    }
  }

  /** Waits until a dropped column family is no longer used, so that its handle can be closed. */
  void dropped(String name) {
    if (compactor != null) {
      compactor.remove(name);
    }
    merges.awaitEnd();
  }

  /**
   * Freezes the memtables, and begins a collection. The previous collection must have ended.
   *
   * @param inBackground whether no checkpoint waits for the collection. It then has the time to
   *     merge the files that it has flushed, before it records them.
   */
  BarrierFiles collectFiles(boolean inBackground) throws RocksDBException {
    if (compactor != null) {
      compactor.barrier();
    }
    // The default family has only a few rows, and their keys do not begin with a key group.
    purge(deletedRows.atSnapshot(families.subList(1, families.size())));
    if (compactor == null && !inBackground) {
      purge(OutgrownFamilies.atFlush(db, families, settings));
    }
    memtables.freeze();
    List<ColumnFamilyHandle> present = List.copyOf(families);
    return new BarrierFiles(
        db,
        directory,
        compactor,
        compactor == null && inBackground ? () -> mergeOutgrown(present) : BarrierFiles.Step.NONE);
  }

  /**
   * This runs on the thread of a collection. No family is dropped until that collection has been
   * captured.
   */
  private CompletableFuture<Void> mergeOutgrown(List<ColumnFamilyHandle> present)
      throws RocksDBException {
    CompletableFuture<Void> all = CompletableFuture.completedFuture(null);
    for (ColumnFamilyHandle family : OutgrownFamilies.atMaterialization(db, present)) {
      all = CompletableFuture.allOf(all, merges.merge(family));
    }
    return all;
  }

  /** Takes note of a barrier that has read all rows. No collection may be in progress. */
  void atSmallSnapshot() throws RocksDBException {
    purge(cleaning.atBarrier());
  }

  private void purge(List<ColumnFamilyHandle> due) throws RocksDBException {
    for (ColumnFamilyHandle family : due) {
      if (compactor != null) {
        compactor.purge(family);
      } else {
        var unused = merges.merge(family);
      }
    }
  }

  StateMetrics metrics() {
    return DatabaseMetrics.of(db, compactor, merges);
  }

  /** Aborts all compactions and waits for them. The database can only be closed then. */
  void close() {
    if (compactor != null) {
      compactor.close();
    }
    db.cancelAllBackgroundWork(false);
    merges.awaitEnd();
  }
}
