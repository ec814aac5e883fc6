package io.cairn.storage.state.compaction;

import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.rocksdb.ColumnFamilyHandle;
import org.rocksdb.ColumnFamilyOptions;
import org.rocksdb.MutableColumnFamilyOptions;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;

/**
 * The numbers of sorted runs at which RocksDB compacts a column family, slows writes down and stops
 * them.
 *
 * <p>After a scale-in, level 0 holds the flushed files of all old tasks. RocksDB counts each of
 * them as a sorted run, although the files of different tasks do not overlap and so cost a read
 * nothing. The limits are raised by these <i>inherited</i> runs until they have been compacted, so
 * that the task can write at once.
 *
 * @param paced whether a {@link Compactor} runs the compactions instead of RocksDB
 * @param inherited the number of runs by which the limits are raised
 */
public record RunLimits(boolean paced, int inherited) {

  /**
   * The number of runs at which RocksDB slows down writes. It is far above {@link
   * CompactionSettings#MAX_SORTED_RUNS}, where compaction starts, because compaction normally
   * catches up even at the full write rate.
   */
  private static final int SLOW_DOWN_AT = 64;

  /**
   * The number of runs at which RocksDB slows down the writes to a paced database, and starts
   * compactions itself. It is above {@link CompactionBudget#UNLIMITED_AT_RUNS}, so pacing never
   * causes that.
   */
  private static final int PACED_SLOW_DOWN_AT = 88;

  private static final int STOP_AT = 96;

  /** The number of flushes that a task can make after a restore before it may be slowed down. */
  private static final int FREE_FLUSHES = 16;

  /** Returns the limits for a database that has these files. */
  public RunLimits forFiles(List<SstFile> live) {
    int runs =
        live.stream().collect(Collectors.groupingBy(SstFile::family)).values().stream()
            .mapToInt(files -> Level.runs(Level.of(files, Set.of())))
            .max()
            .orElse(0);
    boolean crowded = runs + FREE_FLUSHES > usualSlowDownAt();
    return new RunLimits(paced, crowded ? runs : 0);
  }

  /** Returns the same limits for a database that a compactor has taken over. */
  public RunLimits forCompactor() {
    return new RunLimits(true, inherited);
  }

  /** Sets the limits of the column families that will be opened with these options. */
  public void applyTo(ColumnFamilyOptions options) {
    options
        .setLevel0FileNumCompactionTrigger(compactAt())
        .setLevel0SlowdownWritesTrigger(usualSlowDownAt() + inherited)
        .setLevel0StopWritesTrigger(STOP_AT + inherited);
    if (paced) {
      // Either of these two would start a full compaction every 30 days, which is not paced.
      options.setPeriodicCompactionSeconds(0).setTtl(0);
    }
  }

  /** Sets the limits of a column family that is open. */
  public void applyTo(RocksDB db, ColumnFamilyHandle family) throws RocksDBException {
    var options =
        MutableColumnFamilyOptions.builder()
            .setLevel0FileNumCompactionTrigger(compactAt())
            .setLevel0SlowdownWritesTrigger(usualSlowDownAt() + inherited)
            .setLevel0StopWritesTrigger(STOP_AT + inherited);
    if (paced) {
      options.setPeriodicCompactionSeconds(0).setTtl(0);
    }
    db.setOptions(family, options.build());
  }

  private int compactAt() {
    return paced ? PACED_SLOW_DOWN_AT + inherited : CompactionSettings.MAX_SORTED_RUNS;
  }

  private int usualSlowDownAt() {
    return paced ? PACED_SLOW_DOWN_AT : SLOW_DOWN_AT;
  }
}
