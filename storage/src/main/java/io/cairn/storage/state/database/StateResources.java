package io.cairn.storage.state.database;

import io.cairn.storage.library.RocksLibrary;
import io.cairn.storage.state.compaction.CompactionSettings;
import io.cairn.storage.state.rows.ObjectBudget;
import io.cairn.storage.state.value.StateMemory;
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
 * Holds the RocksDB memory and options that all state stores of a process share. RocksDB's block
 * cache and its write buffers (memtables) have one common memory budget. A configured part of that
 * budget, called their <i>share</i>, is meant for the write buffers. This class is thread-safe.
 *
 * <p>RocksDB counts the memory of the write buffers as part of the block cache, so cached blocks
 * are evicted as the buffers grow. Stores begin to flush when the write buffers reach 7/8 of their
 * share. A buffer keeps using memory until its flush has finished, so the total can still grow. At
 * 5/4 of the share, writers have to wait (see {@link WritePressure}). As a result, the buffers
 * never exceed 1.5 times their share. {@link StateMemory} makes sure that even this peak fits into
 * the budget.
 *
 * <p>The agent, which is the process that runs the tasks, creates this object before it opens its
 * first store. It closes this object after it has closed its last store.
 */
public final class StateResources implements AutoCloseable {

  /**
   * A limit for the total size of the write buffers that is so high that it is never reached. With
   * this limit, RocksDB still counts the buffers as part of the block cache, but never starts a
   * flush because of their total size.
   */
  private static final long UNLIMITED_BYTES = 1L << 50;

  /**
   * The maximum number of memtables per column family, including the active one. RocksDB stalls
   * writers at this limit.
   */
  private static final int MAX_MEMTABLES = 6;

  /**
   * The amount of memory that a memtable allocates at a time. The first allocation happens at the
   * first write. With this size, 100 tasks that have 4 states each start with 25 MiB of memtables.
   * With RocksDB's default of 1 MiB, they would start with 400 MiB.
   */
  private static final long ARENA_BLOCK_BYTES = 64L << 10;

  /**
   * The maximum heap memory for the <i>row caches</i> of all stores together. These are Cairn's own
   * caches of the key-value pairs in RocksDB.
   */
  private static final long MAX_ROW_CACHE_BYTES = 96L << 20;

  /** A second limit for the row caches: they use at most one eighth of the heap. */
  private static final int ROW_CACHE_HEAP_DIVISOR = 8;

  /**
   * Makes RocksDB remember the position of each memtable insert as a hint for where to start the
   * next one. This is fast because Cairn sorts its write batches. RocksDB keeps one hint per key
   * prefix, and this value sets the prefix length to one byte. A key's first byte is the high byte
   * of its key group, so most stores have a single hint.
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

  /**
   * The rate to which RocksDB first slows writes down. This is its usual value, which it would
   * replace by the rate of the {@link io.cairn.storage.state.compaction.CompactionThrottle}.
   */
  private static final long DELAYED_BYTES_PER_SECOND = 16L << 20;

  /**
   * The size below which RocksDB keeps appending to its manifest. The manifest records every flush
   * and compaction, and each checkpoint uploads all of it. With RocksDB's default of 1 GiB,
   * checkpoints would therefore grow with the age of their task.
   */
  private static final long MANIFEST_BYTES = 4L << 10;

  /**
   * The percentage by which a manifest may outgrow the list of the live files. RocksDB then writes
   * that list into a new manifest, which costs three syncs. With this value, a task does that about
   * every tenth snapshot, and less often if it has many files.
   */
  private static final int MANIFEST_GROWTH_PERCENT = 100;

  /** The size at which RocksDB begins a new file for its warnings. It keeps one older file. */
  private static final long INFO_LOG_BYTES = 1L << 20;

  /**
   * The fraction of the block cache that is reserved for Bloom filters and indexes, because every
   * lookup needs them.
   */
  private static final double HIGH_PRIORITY_SHARE = 0.25;

  /**
   * The minimum size of a shard of the block cache. Each shard has its own lock. RocksDB accounts
   * for the write buffers by reserving units of 256 KiB in random shards, so small shards would
   * overflow.
   */
  private static final long CACHE_SHARD_BYTES = 32L << 20;

  private static final int MAX_CACHE_SHARDS = 16;

  private static final int MAX_OPEN_FILES = 512;

  private static final int BLOOM_BITS_PER_KEY = 10;

  static {
    RocksLibrary.load();
    int processors = Runtime.getRuntime().availableProcessors();
    Env threads = Env.getDefault();
    // Size the pool of flush threads. All tasks take their snapshots at the same time, and their
    // flushes should not have to wait for each other.
    threads.setBackgroundThreads(Math.max(FLUSHERS, processors), Priority.HIGH);
    // Size the pool of compaction threads. Half of the processors are left for the tasks.
    threads.setBackgroundThreads(Math.max(1, processors / 2), Priority.LOW);
    // Give full compactions their own pool. A full compaction can take minutes, and must not delay
    // the smaller compactions.
    threads.setBackgroundThreads(Math.max(1, processors / 4), Priority.BOTTOM);
  }

  private final LRUCache blockCache;
  private final long budgetBytes;
  private final long writeBufferBytes;
  private final WriteBufferManager writeBuffers;
  private final BloomFilter bloomFilter;

  private final CompactionOptionsUniversal merging =
      new CompactionOptionsUniversal()
          .setMaxSizeAmplificationPercent(CompactionSettings.MERGE_ALL_AT_PERCENT);
  private final AtomicLong rowCacheBudget =
      new AtomicLong(
          Math.min(MAX_ROW_CACHE_BYTES, Runtime.getRuntime().maxMemory() / ROW_CACHE_HEAP_DIVISOR));
  private final ObjectBudget objectBudget;
  private final AtomicLong activeBytes = new AtomicLong();
  private final AtomicInteger users = new AtomicInteger();

  /** Creates the resources for a memory budget. */
  public StateResources(StateMemory memory) {
    this(
        memory.bytes() - memory.writeBufferBytes(),
        memory.writeBufferBytes(),
        memory.objectBytes());
  }

  /**
   * Creates the resources from two sizes, whose sum is the budget.
   *
   * @param blockCacheBytes the memory that remains for cached blocks when the write buffers are
   *     full
   * @param writeBufferBytes the share of the write buffers
   */
  public StateResources(long blockCacheBytes, long writeBufferBytes) {
    this(blockCacheBytes, writeBufferBytes, StateMemory.DEFAULT_OBJECT_BYTES);
  }

  private StateResources(long blockCacheBytes, long writeBufferBytes, long objectBytes) {
    objectBudget = new ObjectBudget(objectBytes);
    if (blockCacheBytes <= 0 || writeBufferBytes <= 0) {
      throw new IllegalArgumentException(
          "sizes must be positive: block cache "
              + blockCacheBytes
              + " and write buffers "
              + writeBufferBytes);
    }
    budgetBytes = blockCacheBytes + writeBufferBytes;
    this.writeBufferBytes = writeBufferBytes;
    // Allow the cache to exceed its capacity. With a strict limit, reads would fail whenever the
    // write buffers briefly fill the whole cache.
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
   * flushes. Their size is estimated from the memory that is pinned in the block cache. This
   * estimate is good, because the only other pinned memory is the few blocks that are being read.
   */
  boolean areWriteBuffersOver() {
    return blockCache.getPinnedUsage() > writeBufferBytes / 4 * 5;
  }

  /**
   * Returns whether a store should start a flush the next time it writes. That is true in either of
   * two cases:
   *
   * <ul>
   *   <li>The active memtables, which are the ones that receive writes, use more than 7/8 of the
   *       write buffers' share.
   *   <li>The active memtables use more than half of the share, and together with the memtables
   *       that are waiting to be flushed they exceed the share.
   * </ul>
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

  /**
   * Records that a store's active memtables have grown by the given number of bytes. A negative
   * number means that they have shrunk.
   */
  void addActiveBytes(long bytes) {
    activeBytes.addAndGet(bytes);
  }

  DBOptions newDbOptions() {
    // RocksDB's Java API has no setter for this option.
    Properties growth = new Properties();
    growth.setProperty("max_manifest_space_amp_pct", Integer.toString(MANIFEST_GROWTH_PERCENT));
    return DBOptions.getDBOptionsFromProps(growth)
        .setCreateIfMissing(true)
        .setCreateMissingColumnFamilies(true)
        .setWriteBufferManager(writeBuffers)
        .setAvoidFlushDuringShutdown(true)
        .setDelayedWriteRate(DELAYED_BYTES_PER_SECOND)
        .setMaxOpenFiles(MAX_OPEN_FILES)
        // By default, RocksDB starts fifteen threads per column family to open its files, even if
        // there are no files.
        .setMaxFileOpeningThreads(1)
        .setInfoLogLevel(InfoLogLevel.WARN_LEVEL)
        .setKeepLogFileNum(2)
        .setMaxLogFileSize(INFO_LOG_BYTES)
        .setMaxManifestFileSize(MANIFEST_BYTES)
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
        .setTargetFileSizeBase(CompactionSettings.TARGET_FILE_BYTES)
        .setCompressionType(CompressionType.LZ4_COMPRESSION)
        .setTableFormatConfig(
            new BlockBasedTableConfig()
                .setBlockCache(blockCache)
                .setFilterPolicy(bloomFilter)
                .setCacheIndexAndFilterBlocks(true));
  }

  /** Returns the counter of heap bytes that the row caches of all stores may still allocate. */
  public AtomicLong rowCacheBudget() {
    return rowCacheBudget;
  }

  public ObjectBudget objectBudget() {
    return objectBudget;
  }

  public void acquire() {
    users.incrementAndGet();
  }

  public void release() {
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

  /**
   * Returns the least options with which the rows of any state can be read. The caller closes them.
   */
  public static ColumnFamilyOptions optionsForReading() {
    Properties lists = new Properties();
    lists.setProperty("merge_operator", APPENDING);
    return ColumnFamilyOptions.getColumnFamilyOptionsFromProps(lists);
  }
}
