package io.cairn.storage.state.compaction;

import java.time.Duration;
import java.util.List;

/**
 * Computes how many bytes the compactions of a database may write between two snapshots. The next
 * checkpoint has to upload these bytes, in addition to those that the task has flushed.
 *
 * @param fileBytes the full size of a compaction's output files. It is the unit of all limits here,
 *     and the comments give them for the default of 16 MiB.
 */
record CompactionBudget(long fileBytes) {

  /**
   * The bytes that compactions may write for each flushed byte. They need about two on average, and
   * must be able to catch up after a full compaction. A task that writes 50 MB between two
   * checkpoints thus uploads at most about 210 MB for each.
   */
  private static final double PER_FLUSHED_BYTE = 3.2;

  /**
   * The size of a database, 12 GiB, beyond which compactions rewrite each byte more often. For each
   * fourfold size, the budget grows by {@link #PER_FLUSHED_BYTE}.
   */
  private static final long BASIC_DATABASE_FILES = 768;

  /**
   * The budget of a task that writes little grows with time, by 4 MiB a second. The rate must be
   * far below that of the store, which many tasks share. Otherwise each slow checkpoint would allow
   * a larger and slower one.
   */
  private static final double FILES_PER_SECOND = 0.25;

  /**
   * The same rate while leftovers of a rescale or deleted rows are removed, 10 MiB a second and at
   * least one file. It is higher because the next rescale has to remove the remaining leftovers
   * while the job stands still, and because a purge reads much more than it writes.
   */
  private static final double CLEANING_FILES_PER_SECOND = 0.625;

  /** That growth ends at 128 MiB. */
  private static final int MAX_FILES_BY_TIME = 8;

  /**
   * The number of snapshots within which a compaction of level 0 should end. Each snapshot adds a
   * sorted run to that level meanwhile. After a burst of writes the level holds hundreds of
   * megabytes, and the budget of a task that now writes little would not remove them before {@link
   * #UNLIMITED_AT_RUNS} is reached.
   */
  private static final int SNAPSHOTS_PER_DRAIN = 40;

  /** The number of sorted runs beyond which compactions count as falling behind. */
  private static final int BEHIND_AT_RUNS = 56;

  /** The number of empty levels above the newest run, below which they also count as behind. */
  private static final int BEHIND_AT_LEVELS = 16;

  /** The budget doubles each time that compactions fall behind by this many runs or levels. */
  private static final double DOUBLES_EVERY = 8;

  /**
   * The number of sorted runs at which there is no limit any more, because RocksDB would soon slow
   * the task's writes down.
   */
  static final int UNLIMITED_AT_RUNS = 80;

  /**
   * Returns the budget, or {@link Long#MAX_VALUE} if there is no limit.
   *
   * @param families the levels of each column family
   * @param compactions the number of running compactions, which share the budget equally
   * @param flushedBytes the bytes that the task has flushed since the last checkpoint barrier
   * @param elapsed the time since the last snapshot
   * @param cleaning whether leftovers of a rescale or deleted rows are being removed
   */
  long bytes(
      List<List<Level>> families,
      int compactions,
      long flushedBytes,
      Duration elapsed,
      boolean cleaning) {
    long size = 0;
    long draining = 0;
    int behind = 0;
    for (List<Level> levels : families) {
      int runs = Level.runs(levels);
      if (runs >= UNLIMITED_AT_RUNS) {
        return Long.MAX_VALUE;
      }
      size += Level.totalBytes(levels);
      behind = Math.max(behind, runs - BEHIND_AT_RUNS);
      for (Level level : levels) {
        if (level.number() > 0) {
          behind = Math.max(behind, BEHIND_AT_LEVELS - level.number());
        } else if (level.busy()) {
          draining = Math.max(draining, level.bytes());
        }
      }
    }
    double fourfolds = Math.log(Math.max(1, (double) size / fileBytes / BASIC_DATABASE_FILES));
    double byWrites = flushedBytes * PER_FLUSHED_BYTE * (1 + fourfolds / Math.log(4));
    double usual = Math.max(byWrites, files(FILES_PER_SECOND, elapsed) * fileBytes);
    double byBacklog = usual * Math.pow(2, behind / DOUBLES_EVERY);
    double byDrain = (double) draining * compactions / SNAPSHOTS_PER_DRAIN;
    double cleaned = cleaning ? Math.max(1, files(CLEANING_FILES_PER_SECOND, elapsed)) : 0;
    return (long) Math.max(byBacklog, Math.max(byDrain, cleaned * fileBytes));
  }

  private static double files(double perSecond, Duration elapsed) {
    return Math.min(MAX_FILES_BY_TIME, elapsed.toMillis() / 1e3 * perSecond);
  }
}
