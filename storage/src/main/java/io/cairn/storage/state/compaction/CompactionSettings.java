package io.cairn.storage.state.compaction;

import io.cairn.api.KeyGroupRange;

/**
 * What the compactions of one database need to know.
 *
 * @param range the key groups that the database's task owns
 * @param fileBytes the size of the files that compactions write
 * @param isPaced whether a {@link Compactor} takes over when the database is large
 */
public record CompactionSettings(KeyGroupRange range, long fileBytes, boolean isPaced) {
  /**
   * The number of sorted runs at which RocksDB's universal compaction starts merging the newer
   * runs. A higher number would slow down reads, because a read searches each run. A lower number
   * would cause more compactions. That would mean more uploads, because each compaction creates new
   * files that the next checkpoint must upload.
   */
  public static final int MAX_SORTED_RUNS = 10;

  /** The size of the files that a full compaction produces. */
  public static final long TARGET_FILE_BYTES = 16L << 20;

  /** The number of levels with which release 0.3.0 opens a database. This is RocksDB's default. */
  public static final int UNPACED_LEVELS = 7;

  /**
   * The threshold for a full compaction, which merges all sorted runs into one. It starts when the
   * newer runs together reach this percentage of the oldest run's size.
   *
   * <p>With this value, checkpoints upload each written byte about three times: after its flush,
   * after a merge of the newer runs, and after the full compaction. By comparison, RocksDB's
   * default leveled compaction makes checkpoints upload randomly distributed writes up to 19 times.
   * The drawback of this value is that the files can grow to 2.2 times the size of the state.
   */
  public static final int MERGE_ALL_AT_PERCENT = 110;
}
