package io.cairn.storage.state.compaction;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * The files in one level of a column family. Level 0 holds the flushed memtables, and each of its
 * files is a sorted run of its own. Every other level is one sorted run. A level with a higher
 * number is called <i>deeper</i>, and holds older data.
 *
 * @param files the names of the files, of which there is at least one
 * @param weight the size of the files, plus an estimate of the space that their deletions will free
 * @param busy whether a compaction is reading these files
 */
record Level(int number, List<String> files, long bytes, long weight, boolean busy) {

  Level {
    files = List.copyOf(files);
  }

  /**
   * Groups the files of one column family into levels, sorted by number.
   *
   * @param busy the names of the files that compactions are reading
   */
  static List<Level> of(Collection<SstFile> files, Set<String> busy) {
    Map<Integer, List<SstFile>> byLevel = new TreeMap<>();
    long countedBytes = 0;
    long values = 0;
    for (SstFile file : files) {
      byLevel.computeIfAbsent(file.level(), number -> new ArrayList<>()).add(file);
      if (file.rows() > 0) {
        countedBytes += file.bytes();
        values += file.rows() - file.deletions();
      }
    }
    long rowBytes = countedBytes / Math.max(1, values);
    List<Level> levels = new ArrayList<>();
    byLevel.forEach(
        (number, ofLevel) ->
            levels.add(
                new Level(
                    number,
                    ofLevel.stream().map(SstFile::name).toList(),
                    ofLevel.stream().mapToLong(SstFile::bytes).sum(),
                    ofLevel.stream().mapToLong(file -> weight(file, rowBytes)).sum(),
                    ofLevel.stream().anyMatch(file -> busy.contains(file.name())))));
    return levels;
  }

  /**
   * Weighs a file as RocksDB does. Deletions count only as far as they outnumber the file's values,
   * because a state that inserts as much as it deletes does not shrink.
   */
  private static long weight(SstFile file, long rowBytes) {
    return file.bytes() + 2 * rowBytes * Math.max(0, 2 * file.deletions() - file.rows());
  }

  /** Returns the number of sorted runs in the given levels. */
  static int runs(List<Level> levels) {
    return levels.stream().mapToInt(level -> level.number == 0 ? level.files.size() : 1).sum();
  }

  /**
   * Returns the size of the newer sorted runs as a percentage of the oldest run's size. The result
   * is 0 for fewer than two runs.
   */
  static long newerPercent(List<SstFile> files) {
    List<Level> levels = of(files, Set.of());
    if (runs(levels) < 2) {
      return 0;
    }
    Level deepest = levels.get(levels.size() - 1);
    long oldest =
        deepest.number > 0
            ? deepest.bytes
            : files.stream().min(Comparator.comparingLong(SstFile::number)).orElseThrow().bytes();
    return (levels.stream().mapToLong(Level::weight).sum() - oldest) * 100 / Math.max(1, oldest);
  }

  /** Returns the size of the given levels. */
  static long totalBytes(List<Level> levels) {
    return levels.stream().mapToLong(Level::bytes).sum();
  }
}
