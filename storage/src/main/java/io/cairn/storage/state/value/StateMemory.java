package io.cairn.storage.state.value;

/**
 * The memory budget for all keyed state of a process.
 *
 * @param bytes the total memory that RocksDB may use for all tasks together. It covers the write
 *     buffers and the cached data blocks, filters and indexes.
 * @param writeBufferPercent the percentage of that total that the write buffers may use
 * @param objectBytes the Java heap for the state that Flink jobs keep as objects, in addition
 */
public record StateMemory(long bytes, int writeBufferPercent, long objectBytes) {

  /** The default of {@link #bytes}, 256 MiB. */
  public static final long DEFAULT_BYTES = 256L << 20;

  /** The default of {@link #writeBufferPercent}. */
  public static final int DEFAULT_WRITE_BUFFER_PERCENT = 50;

  /**
   * The smallest allowed budget. With less memory, each task would have to flush its write buffers
   * after every few hundred writes.
   */
  public static final long MIN_BYTES = 16L << 20;

  /** The smallest allowed share for the write buffers. */
  public static final int MIN_WRITE_BUFFER_PERCENT = 10;

  /**
   * The largest allowed share for the write buffers. They can briefly grow to 1.5 times their
   * share, and even then they must fit into the total budget.
   */
  public static final int MAX_WRITE_BUFFER_PERCENT = 60;

  /** The percentage of the heap that objects get by default. */
  public static final int DEFAULT_OBJECT_PERCENT = 25;

  /** The largest such percentage. The size of objects is only estimated. */
  public static final int MAX_OBJECT_PERCENT = 60;

  /**
   * The default of {@link #objectBytes}. Tests set the system property, so that entries are evicted
   * all the time.
   */
  public static final long DEFAULT_OBJECT_BYTES =
      Long.getLong("cairn.state.objectBytes", shareOfHeap(DEFAULT_OBJECT_PERCENT));

  /** Creates a budget with the default heap for objects. */
  public StateMemory(long bytes, int writeBufferPercent) {
    this(bytes, writeBufferPercent, DEFAULT_OBJECT_BYTES);
  }

  /** Checks the ranges. */
  public StateMemory {
    if (bytes < MIN_BYTES
        || writeBufferPercent < MIN_WRITE_BUFFER_PERCENT
        || writeBufferPercent > MAX_WRITE_BUFFER_PERCENT) {
      throw new IllegalArgumentException(
          "invalid state memory of "
              + bytes
              + " bytes with "
              + writeBufferPercent
              + " % write buffers");
    }
  }

  /** Returns a percentage of the largest heap of this process, in bytes. */
  public static long shareOfHeap(int percent) {
    return Runtime.getRuntime().maxMemory() / 100 * percent;
  }

  /** Returns the default budget. */
  public static StateMemory ofDefaultSizes() {
    return new StateMemory(DEFAULT_BYTES, DEFAULT_WRITE_BUFFER_PERCENT);
  }

  /** Returns the share of the write buffers in bytes. */
  public long writeBufferBytes() {
    return bytes / 100 * writeBufferPercent;
  }
}
