package io.cairn.storage.state.compaction;

import io.cairn.api.KeyGroupRange;
import io.cairn.storage.state.rows.CurrentKey;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import org.rocksdb.ColumnFamilyHandle;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;

/**
 * Removes the <i>leftovers</i> of a rescale from the files of a column family. These are the rows
 * of other tasks' key groups, and the range tombstones with which {@link
 * io.cairn.storage.state.rescale.FamilyTrim} has hidden those rows. The leftovers must be gone
 * before the files can be combined with those of a neighbouring task.
 *
 * <p>RocksDB's own way to clip a column family rewrites the whole family. This class rewrites only
 * level 0 and a few files near the edge of the key groups, however large the state is. One
 * compaction has to carry the tombstone down to the deepest level, and must take along every file
 * that overlaps a newer file of its input. A file of a small sorted run spans many files of the
 * larger runs. Such a <i>wide</i> file is therefore split first, until the piece at the edge is
 * narrow.
 *
 * <p>The task may read and write meanwhile, but no other compaction of the family may run.
 */
public final class FamilyClip {

  /** The number of pieces into which a wide file is split. */
  private static final int PIECES = 8;

  /**
   * RocksDB measures an output file in whole blocks of 4 KiB. A file of up to this size is
   * therefore split into single rows.
   */
  private static final long FEW_BLOCKS_BYTES = 12 << 10;

  /**
   * The most splits at one edge. Four splits turn 16 MiB into single rows, and few levels have a
   * file at the edge. If this limit is reached, the final compaction is simply larger.
   */
  private static final int MAX_SPLITS = 128;

  /**
   * A file is wide if the older files that it spans are together larger than a full file's size
   * divided by this number.
   */
  private static final int WIDE_DIVISOR = 4;

  private final RocksDB db;
  private final String name;
  private final ColumnFamilyHandle family;
  private final long fileBytes;

  /** One end of a task's key groups. <i>Outward</i> is the direction that leads out of them. */
  public static final class Edge {
    private final byte[] key;
    private final boolean upper;

    private Edge(int keyGroup, boolean upper) {
      this.key = CurrentKey.groupPrefix(keyGroup);
      this.upper = upper;
    }

    public static Edge below(KeyGroupRange range) {
      return new Edge(range.first(), false);
    }

    public static Edge above(KeyGroupRange range) {
      return new Edge(range.last() + 1, true);
    }

    /** Returns whether a file has rows or tombstones beyond this edge. */
    boolean isCrossedBy(SstFile file) {
      int order = outward(outer(file), key);
      return upper ? order >= 0 : order > 0;
    }

    private int outward(byte[] one, byte[] other) {
      return upper ? Arrays.compareUnsigned(one, other) : Arrays.compareUnsigned(other, one);
    }

    private byte[] inner(SstFile file) {
      return upper ? file.smallest() : file.largest();
    }

    private byte[] outer(SstFile file) {
      return upper ? file.largest() : file.smallest();
    }
  }

  /**
   * Creates an instance for one thread.
   *
   * @param fileBytes the size of the output files
   */
  public FamilyClip(RocksDB db, String name, ColumnFamilyHandle family, long fileBytes) {
    this.db = db;
    this.name = name;
    this.family = family;
    this.fileBytes = fileBytes;
  }

  /** Returns whether any of the files has rows or tombstones outside the key groups. */
  public static boolean hasLeftovers(List<SstFile> files, KeyGroupRange range) {
    return files.stream().anyMatch(Edge.below(range)::isCrossedBy)
        || files.stream().anyMatch(Edge.above(range)::isCrossedBy);
  }

  /** Returns the size of the files that have leftovers. */
  static long edgeBytes(List<SstFile> files, KeyGroupRange range) {
    return files.stream()
        .filter(file -> hasLeftovers(List.of(file), range))
        .mapToLong(SstFile::bytes)
        .sum();
  }

  /** Removes the leftovers on both sides of the key groups. */
  void clip(KeyGroupRange range) throws RocksDBException {
    clip(Edge.below(range));
    clip(Edge.above(range));
  }

  /** Removes the leftovers beyond one edge. */
  public void clip(Edge edge) throws RocksDBException {
    if (SstFile.live(db, name).stream().noneMatch(edge::isCrossedBy)) {
      return;
    }
    drainLevelZero(edge);
    Set<String> unsplittable = new HashSet<>();
    for (int splits = 0; splits < MAX_SPLITS; splits++) {
      Optional<SstFile> wide = newestWideFile(edge, unsplittable);
      if (wide.isEmpty()) {
        break;
      }
      SstFile file = wide.get();
      long pieceBytes = file.bytes() <= FEW_BLOCKS_BYTES ? 0 : file.bytes() / PIECES;
      List<String> pieces =
          new Compaction(List.of(file.name()), file.level(), pieceBytes).run(db, family);
      if (pieces.size() == 1) {
        unsplittable.add(Path.of(pieces.get(0)).getFileName().toString());
      }
    }
    List<SstFile> files = SstFile.live(db, name);
    // Level 0 now holds only what the task has written since that level was drained. Those files
    // have no leftovers.
    List<String> crossing =
        files.stream()
            .filter(file -> file.level() > 0 && edge.isCrossedBy(file))
            .map(SstFile::name)
            .toList();
    if (!crossing.isEmpty()) {
      int deepest = files.stream().mapToInt(SstFile::level).max().orElseThrow();
      var unused = new Compaction(crossing, deepest, fileBytes).run(db, family);
    }
  }

  /**
   * Merges the level 0 files that cross the edge into a sorted run on a deeper level, because files
   * cannot be split within level 0.
   */
  private void drainLevelZero(Edge edge) throws RocksDBException {
    List<SstFile> files = SstFile.live(db, name);
    List<String> crossing =
        files.stream()
            .filter(file -> file.level() == 0 && edge.isCrossedBy(file))
            .map(SstFile::name)
            .toList();
    if (!crossing.isEmpty()) {
      int newestRun =
          files.stream()
              .mapToInt(SstFile::level)
              .filter(level -> level > 0)
              .min()
              .orElse(CompactionSettings.UNPACED_LEVELS);
      var unused = new Compaction(crossing, Math.max(1, newestRun - 1), fileBytes).run(db, family);
    }
  }

  /** Follows the input of the final compaction down the levels, and returns its first wide file. */
  private Optional<SstFile> newestWideFile(Edge edge, Set<String> unsplittable) {
    List<SstFile> files = SstFile.live(db, name);
    SortedMap<Integer, List<SstFile>> levels = new TreeMap<>();
    files.forEach(file -> levels.computeIfAbsent(file.level(), n -> new ArrayList<>()).add(file));
    Comparator<SstFile> innermostFirst = Comparator.comparing(edge::inner, edge::outward);
    byte[] reach = edge.key;
    for (List<SstFile> level : levels.tailMap(1).values()) {
      byte[] bound = reach;
      Optional<SstFile> innermost =
          level.stream()
              .filter(file -> edge.outward(edge.outer(file), bound) >= 0)
              .min(innermostFirst)
              .filter(file -> edge.outward(edge.inner(file), bound) < 0);
      if (innermost.isPresent()) {
        SstFile file = innermost.get();
        long spanned =
            files.stream()
                .filter(older -> older.level() > file.level())
                .filter(older -> edge.outward(edge.inner(older), edge.inner(file)) >= 0)
                .filter(older -> edge.outward(edge.outer(older), bound) < 0)
                .mapToLong(SstFile::bytes)
                .sum();
        if (spanned > fileBytes / WIDE_DIVISOR && !unsplittable.contains(file.name())) {
          return innermost;
        }
        reach = edge.inner(file);
      }
    }
    return Optional.empty();
  }
}
