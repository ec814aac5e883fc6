package io.cairn.storage.state.compaction;

import org.rocksdb.RateLimiter;
import org.rocksdb.RateLimiterMode;

/**
 * Slows the compactions of one database down, by limiting the rate at which they read. The task's
 * own reads and all writes are not limited. This class is thread-safe.
 *
 * <p>A listener in Java could stop a compaction at an exact file. But RocksDB would also call that
 * listener on its background threads, and RocksDB joins those threads when the process exits. A
 * thread that has called into a halted JVM never returns, so the process would hang instead of
 * ending.
 */
public final class CompactionThrottle implements AutoCloseable {

  /**
   * The highest rate, in output files per second. That is 1 GiB/s by default, which is faster than
   * compactions run. The rate must not be much higher, because the limiter keeps the tokens of its
   * last refill when the rate is lowered.
   */
  private static final int FASTEST_FILES_PER_SECOND = 64;

  /** The time after which a waiting compaction notices a new rate. */
  private static final long REFILL_MICROS = 4_000;

  /**
   * The rate is this multiple of the remaining budget, per second. The budget is the number of
   * bytes that compactions may write before the next snapshot. Compactions thus slow down as they
   * approach the budget, and overshoot it only if the rate is not updated for 250 ms.
   */
  private static final int RATE_PER_REMAINING_BYTE = 4;

  /**
   * Compactions read at least one output file's size in this many seconds, which is 1 MiB/s by
   * default. They therefore end even if no snapshot is ever taken again.
   */
  private static final int SLOWEST_SECONDS_PER_FILE = 16;

  private final long fileBytes;
  private final RateLimiter limiter;

  /** Creates a throttle at full speed, for compactions whose output files have the given size. */
  public CompactionThrottle(long fileBytes) {
    this.fileBytes = fileBytes;
    this.limiter =
        new RateLimiter(
            fileBytes * FASTEST_FILES_PER_SECOND,
            REFILL_MICROS,
            RateLimiter.DEFAULT_FAIRNESS,
            RateLimiterMode.READS_ONLY);
  }

  /** Returns the limiter that the database must be opened with. */
  public RateLimiter limiter() {
    return limiter;
  }

  /** Returns the number of bytes that have passed the limiter so far. */
  long readBytes() {
    return limiter.getTotalBytesThrough();
  }

  /**
   * Sets the rate for a remaining budget, which may be negative.
   *
   * @param flushing whether a flush is in progress. A flush ends by reading its file's index and
   *     filter through the same limiter, and a checkpoint may be waiting for the flush.
   */
  void limit(long remainingBytes, boolean flushing) {
    long least = flushing ? fileBytes : fileBytes / SLOWEST_SECONDS_PER_FILE;
    long most = fileBytes * FASTEST_FILES_PER_SECOND / RATE_PER_REMAINING_BYTE;
    long wanted = Math.min(most, remainingBytes) * RATE_PER_REMAINING_BYTE;
    limiter.setBytesPerSecond(Math.max(least, wanted));
  }

  /** Lets compactions run at full speed. */
  void lift() {
    limiter.setBytesPerSecond(fileBytes * FASTEST_FILES_PER_SECOND);
  }

  @Override
  public void close() {
    limiter.close();
  }
}
