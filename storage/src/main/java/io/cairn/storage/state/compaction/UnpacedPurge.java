package io.cairn.storage.state.compaction;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.rocksdb.ColumnFamilyHandle;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Removes the {@linkplain DeletedRows deleted rows} of one column family in a database that has no
 * {@link Compactor}. It merges all files of the family on a thread of its own. RocksDB's {@code
 * compactRange} is not suitable, because it flushes the memtables, which only {@link
 * io.cairn.storage.state.Memtables} may do. This class is thread-safe.
 */
public final class UnpacedPurge {

  private static final Logger LOG = LoggerFactory.getLogger(UnpacedPurge.class);

  private final ColumnFamilyHandle family;
  private final long inputBytes;
  private final CompletableFuture<Boolean> ended = new CompletableFuture<>();

  private UnpacedPurge(ColumnFamilyHandle family, long inputBytes) {
    this.family = family;
    this.inputBytes = inputBytes;
  }

  /** Begins the purge of a family in a database with the given number of levels. */
  public static UnpacedPurge begin(RocksDB db, ColumnFamilyHandle family, int levels)
      throws RocksDBException {
    String name = new String(family.getName(), StandardCharsets.UTF_8);
    List<SstFile> files = SstFile.live(db, name);
    Compaction all =
        new Compaction(
            files.stream().map(SstFile::name).toList(),
            levels - 1,
            CompactionSettings.TARGET_FILE_BYTES);
    UnpacedPurge purge = new UnpacedPurge(family, files.stream().mapToLong(SstFile::bytes).sum());
    Thread thread = new Thread(() -> purge.run(db, name, all), "state-compaction");
    thread.setDaemon(true);
    thread.start();
    return purge;
  }

  private void run(RocksDB db, String name, Compaction all) {
    try {
      var unused = all.run(db, family);
    } catch (RocksDBException | RuntimeException e) {
      // RocksDB has begun to compact the same files, or the database is being closed. After an I/O
      // error, RocksDB also refuses the task's writes. Otherwise, the next check tries again.
      LOG.debug("the deleted rows of state {} stay for now: {}", name, e.toString());
    } finally {
      ended.complete(true);
    }
  }

  public boolean isRunning() {
    return !ended.isDone();
  }

  public long inputBytes() {
    return inputBytes;
  }

  /**
   * Waits until this purge no longer uses the given family. The caller has aborted it by dropping
   * the family or by ending RocksDB's background work, so an interrupt does not end the short wait.
   */
  public void awaitEnd(ColumnFamilyHandle of) {
    if (of.getNativeHandle() == family.getNativeHandle()) {
      var unused = ended.join();
    }
  }
}
