package io.cairn.storage.state.compaction;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.rocksdb.ColumnFamilyHandle;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;

/**
 * Finds the column families whose newer sorted runs have outgrown the oldest one, in a database
 * without a {@link Compactor}. RocksDB looks at the sizes of the runs only when a family has {@link
 * CompactionSettings#MAX_SORTED_RUNS} of them. A state that is overwritten between two flushes
 * would take ten times its size by then.
 */
public final class OutgrownFamilies {
  /**
   * The limit for a materialization. Its snapshots also hold a changelog and the next
   * materialization, so it gets less room for old versions of rows. A flush that is merged at once
   * is never uploaded, so the uploads still stay at about three times the written bytes.
   */
  private static final int MATERIALIZED_PERCENT = 50;

  /** A family below the size of an output file divided by this number, 1 MiB, may wait. */
  private static final int SMALLEST_FAMILY_DIVISOR = 16;

  private OutgrownFamilies() {}

  /** Returns the families to merge in the background, when a barrier flushes. */
  public static List<ColumnFamilyHandle> atFlush(
      RocksDB db, List<ColumnFamilyHandle> families, CompactionSettings settings)
      throws RocksDBException {
    long leastBytes = settings.fileBytes() / SMALLEST_FAMILY_DIVISOR;
    return find(db, families, CompactionSettings.MERGE_ALL_AT_PERCENT, leastBytes);
  }

  /** Returns the families to merge before their files become a materialization. */
  public static List<ColumnFamilyHandle> atMaterialization(
      RocksDB db, List<ColumnFamilyHandle> families) throws RocksDBException {
    return find(db, families, MATERIALIZED_PERCENT, 0);
  }

  private static List<ColumnFamilyHandle> find(
      RocksDB db, List<ColumnFamilyHandle> families, int percent, long leastBytes)
      throws RocksDBException {
    Map<String, List<SstFile>> byFamily =
        SstFile.live(db).stream().collect(Collectors.groupingBy(SstFile::family));
    List<ColumnFamilyHandle> found = new ArrayList<>();
    for (ColumnFamilyHandle family : families) {
      List<SstFile> files = byFamily.getOrDefault(UnpacedMerges.nameOf(family), List.of());
      if (files.stream().noneMatch(SstFile::compacting)
          && files.stream().mapToLong(SstFile::bytes).sum() >= leastBytes
          && Level.newerPercent(files) >= percent) {
        found.add(family);
      }
    }
    return found;
  }
}
