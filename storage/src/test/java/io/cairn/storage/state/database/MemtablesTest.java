package io.cairn.storage.state.database;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.rocksdb.ColumnFamilyDescriptor;
import org.rocksdb.ColumnFamilyHandle;
import org.rocksdb.ColumnFamilyOptions;
import org.rocksdb.DBOptions;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;

final class MemtablesTest {
  private static final byte[] ROW = "row".getBytes(StandardCharsets.UTF_8);

  @TempDir Path directory;

  /** A barrier may come when flushes lag behind: the cut is late then, and no failure. */
  @Test
  void allAreFrozenWhenWritersGoOnAgain() throws Exception {
    RocksDB.loadLibrary();
    List<ColumnFamilyHandle> families = new ArrayList<>();
    try (ColumnFamilyOptions few = new ColumnFamilyOptions().setMaxWriteBufferNumber(2);
        DBOptions options =
            new DBOptions().setCreateIfMissing(true).setCreateMissingColumnFamilies(true);
        RocksDB db =
            RocksDB.open(
                options,
                directory.resolve("db").toString(),
                List.of(
                    new ColumnFamilyDescriptor(RocksDB.DEFAULT_COLUMN_FAMILY, few),
                    new ColumnFamilyDescriptor(ROW, few)),
                families);
        Memtables memtables = new Memtables(db, families)) {
      ColumnFamilyHandle hot = families.get(0);
      db.put(families.get(1), ROW, ROW);
      db.pauseBackgroundWork();
      while (db.getLongProperty("rocksdb.is-write-stopped") == 0) {
        db.put(hot, ROW, ROW);
        memtables.freeze(hot);
      }
      CompletableFuture<Void> frozen = CompletableFuture.runAsync(() -> freeze(memtables));
      assertThrows(TimeoutException.class, () -> frozen.get(100, TimeUnit.MILLISECONDS));
      db.continueBackgroundWork();
      frozen.get(60, TimeUnit.SECONDS);
      for (ColumnFamilyHandle family : families) {
        assertEquals(0, db.getLongProperty(family, "rocksdb.num-entries-active-mem-table"));
        family.close();
      }
    }
  }

  private static void freeze(Memtables memtables) {
    try {
      memtables.freeze();
    } catch (RocksDBException e) {
      throw new AssertionError(e);
    }
  }
}
