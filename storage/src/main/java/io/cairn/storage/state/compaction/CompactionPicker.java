package io.cairn.storage.state.compaction;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Chooses the next compaction of a column family in a large database. This class has no state and
 * no effects.
 *
 * <p>The rules follow RocksDB's universal compaction, which merges whole sorted runs of similar
 * size. They differ in two ways, because a paced compaction can last for thousands of checkpoints
 * (see {@link Compactor}):
 *
 * <ul>
 *   <li>No compaction writes to level 0. RocksDB puts all output for that level into one file,
 *       which a checkpoint could upload only as a whole.
 *   <li>A long compaction does not read level 0. The flushed files can therefore be <i>drained</i>
 *       into a new run meanwhile, and these newer runs can be merged with each other.
 * </ul>
 *
 * <p>Each drain takes the empty level just above the newest run, and a merge leaves empty levels
 * beneath the runs that were drained while it ran. The newest run therefore creeps towards level 1.
 * When it has come halfway, the runs above such a gap are merged into the bottom of the gap.
 */
public final class CompactionPicker {

  /**
   * The number of levels. It leaves room for the runs of a full compaction, the same number of
   * newer runs, and a gap. Not all {@value #MAX_RUNS} runs need a level, because some are in level
   * 0.
   */
  public static final int LEVELS = 48;

  /**
   * The most sorted runs that may wait for a compaction. With this many, checkpoints upload random
   * writes into 4 GB just under three times, and with 18 they upload them 3.2 times. The price is
   * that a read has more runs to search.
   */
  private static final int MAX_RUNS = 22;

  /**
   * One more run may wait for each this many output files of the state. A state of up to 2 GB thus
   * has no more runs than RocksDB would give it, and one of 4 GB reaches {@link #MAX_RUNS}.
   */
  private static final int FILES_PER_RUN = 11;

  private static final int CREEP_LIMIT_LEVEL = LEVELS / 2;

  /** The fewest empty levels that are worth a compaction to reclaim them. */
  private static final int MIN_GAP_LEVELS = 8;

  /**
   * The size of the runs that a drain may take along to close a gap, in flushed files. No other
   * drain can start until it has ended. Compactions write about three times as fast as flushes, so
   * about 20 files collect in level 0 meanwhile.
   */
  private static final int MAX_CLOSING_FLUSHES = 60;

  /** A drain also takes older runs along while it stays within this many output files. */
  private static final int SMALL_DRAIN_FILES = 4;

  /** A state is divided into about this many output files, until they reach their full size. */
  private static final int FILES_OF_SMALLER_STATE = 128;

  /** The smallest output files have the full size divided by this number. */
  private static final int SMALLEST_FILE_DIVISOR = 4;

  private final List<Level> levels;
  private final long fileBytes;

  /** Level 0, or nothing if that level is empty. */
  private final List<Level> flushed;

  /** The levels from 1 on. */
  private final List<Level> runs;

  /** The runs that are newer than any busy run. */
  private final List<Level> idle;

  private CompactionPicker(List<Level> levels, long fileBytes) {
    this.levels = levels;
    this.fileBytes = fileBytes;
    this.flushed = levels.stream().filter(level -> level.number() == 0).toList();
    this.runs = levels.subList(flushed.size(), levels.size());
    this.idle = runs.stream().takeWhile(level -> !level.busy()).toList();
  }

  /**
   * Returns a compaction that is due and can run beside the running ones.
   *
   * @param levels the levels that have files, sorted by number
   * @param fileBytes the size of the output files
   */
  static Optional<Compaction> pick(List<Level> levels, long fileBytes) {
    CompactionPicker picker = new CompactionPicker(levels, fileBytes);
    return picker
        .mergeAll()
        .or(picker::closeGap)
        .or(picker::mergeSimilar)
        .or(picker::drain)
        .or(picker::drainToMergeAll);
  }

  /** Returns a drain of level 0, however few files it has. No level may be busy. */
  static Optional<Compaction> drainNow(List<Level> levels, long fileBytes) {
    CompactionPicker picker = new CompactionPicker(levels, fileBytes);
    return picker.flushed.isEmpty() ? Optional.empty() : picker.drainFlushed();
  }

  /** Returns a merge of all runs beneath level 0, whatever their sizes. No level may be busy. */
  static Optional<Compaction> mergeAllNow(List<Level> levels, long fileBytes) {
    CompactionPicker picker = new CompactionPicker(levels, fileBytes);
    return picker.runs.isEmpty() ? Optional.empty() : picker.merge(picker.runs);
  }

  /**
   * Returns the size of the output files for a column family of the given size. A checkpoint
   * uploads whole files, and those of many tasks at once, so smaller files make its duration more
   * even. But each snapshot links and lists every file, so a large state needs large files.
   *
   * @param fileBytes the full size, which applies from 2 GiB on by default
   */
  static long outputBytes(long familyBytes, long fileBytes) {
    long share = familyBytes / FILES_OF_SMALLER_STATE;
    return Math.min(fileBytes, Math.max(fileBytes / SMALLEST_FILE_DIVISOR, share));
  }

  /** Returns how many sorted runs may wait for a compaction. */
  private int maxRuns() {
    long bySize = Level.totalBytes(levels) / fileBytes / FILES_PER_RUN;
    return (int) Math.max(CompactionSettings.MAX_SORTED_RUNS, Math.min(MAX_RUNS, bySize));
  }

  /** Returns how many of those runs are reserved for level 0, so that no drain is tiny. */
  private int minDrainedFiles() {
    return maxRuns() * 4 / 9;
  }

  private boolean isDraining() {
    return flushed.stream().anyMatch(Level::busy);
  }

  /** Merges all runs if the newer ones have outgrown the oldest. This frees the most space. */
  private Optional<Compaction> mergeAll() {
    return isOutgrown(runs) ? merge(runs) : Optional.empty();
  }

  /** Drains level 0 early if {@link #mergeAll} is due once the flushed files count too. */
  private Optional<Compaction> drainToMergeAll() {
    return !runs.isEmpty() && !flushed.isEmpty() && isOutgrown(levels)
        ? drainFlushed()
        : Optional.empty();
  }

  private static boolean isOutgrown(List<Level> some) {
    if (some.size() < 2 || some.stream().anyMatch(Level::busy)) {
      return false;
    }
    long newer = some.subList(0, some.size() - 1).stream().mapToLong(Level::weight).sum();
    long oldest = some.get(some.size() - 1).bytes();
    return newer * 100 >= oldest * CompactionSettings.MERGE_ALL_AT_PERCENT;
  }

  private Optional<Compaction> closeGap() {
    if (idle.isEmpty() || idle.get(0).number() > CREEP_LIMIT_LEVEL) {
      return Optional.empty();
    }
    if (flushed.isEmpty() || isDraining()) {
      return Optional.empty();
    }
    long flushBytes = Level.totalBytes(flushed) / Level.runs(flushed);
    for (int i = 0; i < idle.size(); i++) {
      if (deepestLevelFor(idle.get(i)) - idle.get(i).number() >= MIN_GAP_LEVELS) {
        List<Level> above = idle.subList(0, i + 1);
        // Unless level 0 is taken along, a drain will begin above the gap again. But the runs above
        // the gap are then fewer, so that a later call can take level 0 along.
        long limit = Math.max(SMALL_DRAIN_FILES * fileBytes, MAX_CLOSING_FLUSHES * flushBytes);
        return merge(Level.totalBytes(above) <= limit ? levels.subList(0, i + 2) : above);
      }
    }
    return Optional.empty();
  }

  /** Merges neighbouring runs of similar size, if there are too many runs or too few levels. */
  private Optional<Compaction> mergeSimilar() {
    if (idle.size() < 2
        || (idle.size() <= maxRuns() - minDrainedFiles() && idle.get(0).number() > 2)) {
      return Optional.empty();
    }
    int first = 0;
    for (int i = idle.size() - 2; i >= 0; i--) {
      if (idle.get(i + 1).bytes() <= 2 * idle.get(i).weight()) {
        first = i;
      }
    }
    int end = first + 2;
    long weight = idle.get(first).weight() + idle.get(first + 1).weight();
    while (end < idle.size() && idle.get(end).bytes() <= weight) {
      weight += idle.get(end++).weight();
    }
    return merge(idle.subList(first, end));
  }

  private Optional<Compaction> drain() {
    if (isDraining()
        || Level.runs(flushed) < Math.max(minDrainedFiles(), maxRuns() - idle.size())) {
      return Optional.empty();
    }
    return drainFlushed();
  }

  private Optional<Compaction> drainFlushed() {
    List<Level> inputs = new ArrayList<>(flushed);
    for (Level next : idle) {
      long bytes = Level.totalBytes(inputs);
      boolean small =
          next.bytes() <= inputs.stream().mapToLong(Level::weight).sum()
              && bytes + next.bytes() <= SMALL_DRAIN_FILES * fileBytes;
      if (!small && next.number() > 1) {
        break;
      }
      inputs.add(next);
    }
    return merge(inputs).filter(compaction -> compaction.outputLevel() > 0);
  }

  private Optional<Compaction> merge(List<Level> inputs) {
    List<String> files = inputs.stream().flatMap(level -> level.files().stream()).toList();
    int output = deepestLevelFor(inputs.get(inputs.size() - 1));
    return Optional.of(
        new Compaction(files, output, outputBytes(Level.totalBytes(levels), fileBytes)));
  }

  /** Returns the deepest level that a run can move to without passing an older run. */
  private int deepestLevelFor(Level level) {
    for (Level older : runs) {
      if (older.number() > level.number()) {
        return older.number() - 1;
      }
    }
    return LEVELS - 1;
  }
}
