package io.cairn.storage.state.compaction;

import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.rocksdb.ColumnFamilyHandle;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Merges all files of a column family into one sorted run, in a database that has no {@link
 * Compactor}. That removes the overwritten and the deleted rows. The merges of a database run one
 * after the other, in the background.
 *
 * <p>RocksDB's {@code compactRange} is not suitable, because it flushes the memtables, which only
 * {@link io.cairn.storage.state.database.Memtables} may do. This class is thread-safe.
 */
public final class UnpacedMerges {
  private static final Logger LOG = LoggerFactory.getLogger(UnpacedMerges.class);

  private final RocksDB db;
  private final int levels;

  // These two fields are guarded by this object's lock.
  private final Map<String, CompletableFuture<Void>> newestByFamily = new HashMap<>();
  private CompletableFuture<Void> newest = CompletableFuture.completedFuture(null);

  private volatile long inputBytes;

  /** Creates an instance for a database with the given number of levels. */
  public UnpacedMerges(RocksDB db, int levels) {
    this.db = db;
    this.levels = levels;
  }

  /**
   * Merges a family, unless an earlier merge of it has not ended.
   *
   * @return a future that completes normally when that merge has ended in any way
   */
  public synchronized CompletableFuture<Void> merge(ColumnFamilyHandle family)
      throws RocksDBException {
    String name = nameOf(family);
    newestByFamily.values().removeIf(CompletableFuture::isDone);
    CompletableFuture<Void> merge = newestByFamily.get(name);
    if (merge == null) {
      merge = newest.thenRunAsync(() -> run(name, family), UnpacedMerges::onNewThread);
      newestByFamily.put(name, merge);
      newest = merge;
    }
    return merge;
  }

  /** Returns the name of a column family. */
  public static String nameOf(ColumnFamilyHandle family) throws RocksDBException {
    return new String(family.getName(), StandardCharsets.UTF_8);
  }

  private static void onNewThread(Runnable work) {
    Thread thread = new Thread(work, "state-compaction");
    thread.setDaemon(true);
    thread.start();
  }

  private void run(String name, ColumnFamilyHandle family) {
    try {
      List<SstFile> files = SstFile.live(db, name);
      inputBytes = files.stream().mapToLong(SstFile::bytes).sum();
      List<String> inputs = files.stream().map(SstFile::name).toList();
      var unused =
          new Compaction(inputs, levels - 1, CompactionSettings.TARGET_FILE_BYTES).run(db, family);
    } catch (RocksDBException | RuntimeException e) {
      // RocksDB has begun to compact the same files, or the database is being closed. After an I/O
      // error, RocksDB also refuses the task's writes. Otherwise, the next check tries again.
      LOG.debug("the files of state {} stay as they are for now: {}", name, e.toString());
    } finally {
      inputBytes = 0;
    }
  }

  /** Returns the current load. A merge counts from the time when it is asked for. */
  public synchronized Compactor.Load load() {
    return new Compactor.Load(newest.isDone() ? 0 : 1, inputBytes);
  }

  /**
   * Waits for all merges, so that the handles of their families can be closed. The families of such
   * a database are small, so an interrupt does not end the short wait.
   */
  public void awaitEnd() {
    CompletableFuture<Void> last;
    synchronized (this) {
      last = newest;
    }
    last.join();
  }
}
