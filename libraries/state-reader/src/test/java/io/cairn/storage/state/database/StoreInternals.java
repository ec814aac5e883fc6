package io.cairn.storage.state.database;

import io.cairn.storage.state.KeyedStateStore;
import io.cairn.storage.state.compaction.Compaction;
import io.cairn.storage.state.compaction.CompactionPicker;
import io.cairn.storage.state.compaction.SstFile;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.rocksdb.ColumnFamilyHandle;
import org.rocksdb.PerfLevel;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;

/** Lets the model test look into a store, and do what RocksDB may do at any time. */
public final class StoreInternals {
  private StoreInternals() {}

  /** Returns whether RocksDB has flushed all memtables that were frozen. */
  public static boolean isFlushed(KeyedStateStore store) {
    StateDatabase database = store.existingDatabase();
    return database == null || property(database, "rocksdb.num-immutable-mem-table") == 0;
  }

  /** Compacts the files of each state into the deepest level, unless they are being compacted. */
  public static void compact(KeyedStateStore store) throws RocksDBException {
    StateDatabase database = store.existingDatabase();
    if (database == null) {
      return;
    }
    for (Map.Entry<String, ColumnFamilyHandle> family : database.stateHandles().entrySet()) {
      List<String> files =
          SstFile.live(database.db(), family.getKey()).stream().map(SstFile::name).toList();
      try {
        var unused =
            new Compaction(files, CompactionPicker.LEVELS - 1, 8 << 10)
                .run(database.db(), family.getValue());
      } catch (RocksDBException e) {
        // The state has no files, or another compaction has taken them.
      }
    }
  }

  /** Returns the rows of each column family, as RocksDB reads them. */
  public static Map<String, List<Map.Entry<byte[], byte[]>>> rows(KeyedStateStore store) {
    Map<String, List<Map.Entry<byte[], byte[]>>> all = new TreeMap<>();
    StateDatabase database = store.existingDatabase();
    for (String name : database == null ? Set.<String>of() : database.familyNames()) {
      List<Map.Entry<byte[], byte[]>> rows = new ArrayList<>();
      database.read(
          name,
          family ->
              family.forEachRow(
                  new byte[0], new byte[] {-1}, (key, value) -> rows.add(Map.entry(key, value))));
      all.put(name, rows);
    }
    return all;
  }

  /** Returns the number of tombstones in the files, and of those for single rows in memory. */
  public static long tombstones(KeyedStateStore store) {
    StateDatabase database = store.existingDatabase();
    return property(database, "rocksdb.num-deletes-active-mem-table")
        + SstFile.live(database.db()).stream().mapToLong(SstFile::deletions).sum();
  }

  /**
   * Returns how many keys RocksDB has compared on this thread since the last call. Each row or
   * tombstone that it passes, sorts or searches costs comparisons.
   */
  public static long comparisons(KeyedStateStore store) {
    RocksDB db = store.existingDatabase().db();
    db.setPerfLevel(PerfLevel.ENABLE_COUNT);
    long count = db.getPerfContext().getUserKeyComparisonCount();
    db.getPerfContext().reset();
    return count;
  }

  /** Deletes a directory, if it exists. */
  public static void delete(Path directory) throws IOException {
    StateDirectories.deleteAll(directory);
  }

  private static long property(StateDatabase database, String name) {
    try {
      return database.db().getAggregatedLongProperty(name);
    } catch (RocksDBException e) {
      throw new IllegalStateException(e);
    }
  }
}
