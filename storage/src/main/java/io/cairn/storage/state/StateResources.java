package io.cairn.storage.state;

import io.cairn.storage.library.RocksLibrary;
import java.util.Properties;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.rocksdb.BlockBasedTableConfig;
import org.rocksdb.BloomFilter;
import org.rocksdb.ColumnFamilyOptions;
import org.rocksdb.CompactionOptionsUniversal;
import org.rocksdb.CompactionStyle;
import org.rocksdb.CompressionType;
import org.rocksdb.DBOptions;
import org.rocksdb.Env;
import org.rocksdb.InfoLogLevel;
import org.rocksdb.LRUCache;
import org.rocksdb.Priority;
import org.rocksdb.WriteBufferManager;

/**
 * Holds the RocksDB memory and options that all state stores of a process share. The block cache
 * and the write buffers have one common budget, of which the write buffers get a configured share.
 * This class is thread-safe.
 *
 * <p>Write buffers are charged to the block cache, so cached blocks are evicted as the buffers
 * grow. Stores begin to flush when the write buffers reach 7/8 of their share. A buffer keeps using
 * memory until its flush has finished, so the total can still grow. At 5/4 of the share, writers
 * wait (see {@link WritePressure}), so the buffers never exceed 1.5 times their share. {@link
 * StateMemory} makes sure that even this peak fits into the budget.
 *
 * <p>The agent creates this object before it opens its first store, and closes this object after it
 * has closed its last store.
 */
public final class StateResources implements AutoCloseable {

  /**
   * A write buffer limit that is never reached. RocksDB then charges the buffers to the cache, but
   * never triggers a flush because of their total size.
   */
  private static final long UNLIMITED_BYTES = 1L << 50;

  /**
   * The maximum number of memtables per column family, including the active one. RocksDB stalls
   * writers at this limit.
   */
  private static final int MAX_MEMTABLES = 6;

  /**
   * The number of sorted runs at which universal compaction starts merging the newer runs. More
   * runs would slow down reads, which search each run. Fewer runs would mean more compactions and
   * so more uploads, because each compaction creates new files that the next checkpoint must
   * upload.
   */
  private static final int MAX_SORTED_RUNS = 10;

  /**
   * All runs are merged into one when the newer runs together reach this percentage of the oldest
   * run's size. With this value, each written byte is uploaded about three times: after its flush,
   * after a merge of the newer runs, and after the full merge. With RocksDB's default leveled
   * compaction, randomly distributed writes are uploaded up to 19 times. The drawback of this
   * setting is that the files take up to 2.2 times the size of the state.
   */
  private static final int MERGE_ALL_AT_PERCENT = 110;

  /**
   * The number of files at which RocksDB slows down writes. It is far above the compaction trigger,
   * because compaction normally catches up by itself.
   */
  private static final int SLOW_DOWN_AT_FILES = 64;

  private static final int STOP_AT_FILES = 96;

  /**
   * The step by which a memtable grows. A memtable allocates its first step as soon as it has one
   * row. With this size, 100 tasks with 4 states each start with 25 MiB of memtables. With
   * RocksDB's default of 1 MiB, they would start with 400 MiB.
   */
  private static final long ARENA_BLOCK_BYTES = 64L << 10;

  /** The maximum heap memory for the row caches of all stores together. */
  private static final long MAX_ROW_CACHE_BYTES = 96L << 20;

  /** The row caches also use at most one eighth of the heap. */
  private static final int ROW_CACHE_HEAP_DIVISOR = 8;

  /**
   * Makes RocksDB start each memtable insert at the position of the previous one, which is fast
   * because write batches are sorted. RocksDB keeps one such hint per key prefix. This one-byte
   * prefix is the high byte of the key group, so most stores have a single hint.
   */
  private static final String ONE_HINT_FOR_ALL = "fixed:1";

  /**
   * The merge operator that appends to lists. Despite the "TEST" in its name, this operator is the
   * right choice, because it joins all elements in one pass. The plain {@code StringAppendOperator}
   * copies the whole list for each element, so a read takes quadratic time.
   */
  private static final String APPENDING = "{id=StringAppendTESTOperator;delimiter=}";

  /**
   * The minimum number of flush threads. It can exceed the number of processors, because flushes of
   * small states mostly wait for the disk.
   */
  private static final int FLUSHERS = 8;

  /** The size of the files that a full compaction produces. */
  private static final long TARGET_FILE_BYTES = 16L << 20;

  /**
   * The disk space preallocated for a manifest. The default is 4 MiB, although a manifest has only
   * a few hundred bytes.
   */
  private static final long MANIFEST_BYTES = 64L << 10;

  /** The share of the cache reserved for filters and indexes, which every lookup needs. */
  private static final double HIGH_PRIORITY_SHARE = 0.25;

  /**
   * The minimum size of a shard of the block cache. Each shard has its own lock. Write buffers are
   * charged to random shards in units of 256 KiB, so small shards would overflow.
   */
  private static final long CACHE_SHARD_BYTES = 32L << 20;

  private static final int MAX_CACHE_SHARDS = 16;

  private static final int MAX_OPEN_FILES = 512;

  private static final int BLOOM_BITS_PER_KEY = 10;

  static {
    RocksLibrary.load();
    int processors = Runtime.getRuntime().availableProcessors();
    Env threads = Env.getDefault();
    // Flush threads. All tasks take their snapshots at the same time, and their flushes should not
    // have to wait for each other.
    threads.setBackgroundThreads(Math.max(FLUSHERS, processors), Priority.HIGH);
    // Compaction threads. Half of the processors are left for the tasks.
    threads.setBackgroundThreads(Math.max(1, processors / 2), Priority.LOW);
    // Threads for full compactions. A full compaction can take minutes, and must not delay the
    // smaller compactions.
    threads.setBackgroundThreads(Math.max(1, processors / 4), Priority.BOTTOM);
  }

  private final LRUCache blockCache;
  private final long budgetBytes;
  private final long writeBufferBytes;
  private final WriteBufferManager writeBuffers;
  private final BloomFilter bloomFilter;

  private final CompactionOptionsUniversal merging =
      new CompactionOptionsUniversal().setMaxSizeAmplificationPercent(MERGE_ALL_AT_PERCENT);
  private final AtomicLong rowCacheBudget =
      new AtomicLong(
          Math.min(MAX_ROW_CACHE_BYTES, Runtime.getRuntime().maxMemory() / ROW_CACHE_HEAP_DIVISOR));
  private final AtomicLong activeBytes = new AtomicLong();
  private final AtomicInteger users = new AtomicInteger();

  /** Creates the resources for a memory budget. */
  public StateResources(StateMemory memory) {
    this(memory.bytes() - memory.writeBufferBytes(), memory.writeBufferBytes());
  }

  /**
   * Creates the resources from two sizes, whose sum is the budget.
   *
   * @param blockCacheBytes the memory that remains for cached blocks when the write buffers are
   *     full
   * @param writeBufferBytes the share of the write buffers
   */
  public StateResources(long blockCacheBytes, long writeBufferBytes) {
    if (blockCacheBytes <= 0 || writeBufferBytes <= 0) {
      throw new IllegalArgumentException(
          "sizes must be positive: block cache "
              + blockCacheBytes
              + " and write buffers "
              + writeBufferBytes);
    }
    budgetBytes = blockCacheBytes + writeBufferBytes;
    this.writeBufferBytes = writeBufferBytes;
    // The limit is not strict, because reads must not fail when write buffers briefly fill the
    // whole cache.
    blockCache = new LRUCache(budgetBytes, shardBits(budgetBytes), false, HIGH_PRIORITY_SHARE);
    writeBuffers = new WriteBufferManager(UNLIMITED_BYTES, blockCache, false);
    bloomFilter = new BloomFilter(BLOOM_BITS_PER_KEY);
  }

  /** Returns the base-2 logarithm of the number of cache shards. */
  private static int shardBits(long budgetBytes) {
    long shards = Math.min(MAX_CACHE_SHARDS, Math.max(1, budgetBytes / CACHE_SHARD_BYTES));
    return Long.SIZE - 1 - Long.numberOfLeadingZeros(shards);
  }

  /** Creates the resources for the default budget. */
  public static StateResources ofDefaultSizes() {
    return new StateResources(StateMemory.ofDefaultSizes());
  }

  /** Returns the budget in bytes. */
  public long budgetBytes() {
    return budgetBytes;
  }

  /** Returns the bytes currently used by blocks, filters, indexes and write buffers. */
  public long usedBytes() {
    return blockCache.getUsage();
  }

  /** Returns the bytes used by the write buffers and by the few blocks currently being read. */
  public long pinnedBytes() {
    return blockCache.getPinnedUsage();
  }

  /**
   * Returns whether the write buffers are so far over their share that writers must wait for
   * flushes. The cache's pinned usage is a good measure, because apart from the write buffers only
   * the few blocks being read are pinned.
   */
  boolean areWriteBuffersOver() {
    return blockCache.getPinnedUsage() > writeBufferBytes / 4 * 5;
  }

  /**
   * Returns whether stores should start a flush when they write. That is the case if the active
   * memtables use 7/8 of the write buffers' share. It is also the case if the active memtables use
   * half of the share, and the active and frozen memtables together exceed the share.
   */
  boolean areWriteBuffersFull() {
    long active = activeBytes();
    return active > writeBufferBytes / 8 * 7
        || (active > writeBufferBytes / 2 && blockCache.getPinnedUsage() > writeBufferBytes);
  }

  /** Returns the total size of the active memtables of all stores. */
  long activeBytes() {
    return activeBytes.get();
  }

  /** Records that a store's active memtables have grown, or shrunk if the amount is negative. */
  void addActiveBytes(long bytes) {
    activeBytes.addAndGet(bytes);
  }

  DBOptions newDbOptions() {
    return new DBOptions()
        .setCreateIfMissing(true)
        .setCreateMissingColumnFamilies(true)
        .setWriteBufferManager(writeBuffers)
        .setAvoidFlushDuringShutdown(true)
        .setMaxOpenFiles(MAX_OPEN_FILES)
        // By default, RocksDB starts fifteen threads per column family, even if it has no files.
        .setMaxFileOpeningThreads(1)
        .setInfoLogLevel(InfoLogLevel.WARN_LEVEL)
        .setKeepLogFileNum(2)
        .setManifestPreallocationSize(MANIFEST_BYTES)
        .setStatsDumpPeriodSec(0)
        .setUseFsync(false);
  }

  ColumnFamilyOptions newFamilyOptions() {
    // RocksDB's Java API has no setters for these two options.
    Properties hints = new Properties();
    hints.setProperty("memtable_insert_with_hint_prefix_extractor", ONE_HINT_FOR_ALL);
    hints.setProperty("merge_operator", APPENDING);
    return ColumnFamilyOptions.getColumnFamilyOptionsFromProps(hints)
        .setWriteBufferSize(WritePressure.ROCKSDB_LIMIT_BYTES)
        .setArenaBlockSize(ARENA_BLOCK_BYTES)
        .setMaxWriteBufferNumber(MAX_MEMTABLES)
        .setCompactionStyle(CompactionStyle.UNIVERSAL)
        .setCompactionOptionsUniversal(merging)
        .setLevel0FileNumCompactionTrigger(MAX_SORTED_RUNS)
        .setLevel0SlowdownWritesTrigger(SLOW_DOWN_AT_FILES)
        .setLevel0StopWritesTrigger(STOP_AT_FILES)
        .setTargetFileSizeBase(TARGET_FILE_BYTES)
        .setCompressionType(CompressionType.LZ4_COMPRESSION)
        .setTableFormatConfig(
            new BlockBasedTableConfig()
                .setBlockCache(blockCache)
                .setFilterPolicy(bloomFilter)
                .setCacheIndexAndFilterBlocks(true));
  }

  /** Returns the counter of heap bytes that the row caches of all stores may still allocate. */
  AtomicLong rowCacheBudget() {
    return rowCacheBudget;
  }

  void acquire() {
    users.incrementAndGet();
  }

  void release() {
    users.decrementAndGet();
  }

  /**
   * Frees the native memory.
   *
   * @throws IllegalStateException if a store is still open and therefore still uses the memory
   */
  @Override
  public void close() {
    if (users.get() != 0) {
      throw new IllegalStateException(users.get() + " state stores are still open");
    }
    merging.close();

    bloomFilter.close();
    writeBuffers.close();
    blockCache.close();
  }
}
