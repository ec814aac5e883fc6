package io.cairn.storage.state.database;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.rocksdb.ColumnFamilyHandle;
import org.rocksdb.RocksDBException;

/**
 * Keeps the barriers of a {@linkplain SmallRows small state} from getting slower with age.
 *
 * <p>Such a barrier reads all rows, and passes every tombstone on the way. It flushes nothing, so
 * the tombstones would stay. This class adds up how many of them the barriers have passed. When
 * that has cost as much as removing them would, it freezes their memtables. Once these have been
 * flushed, it has their files merged. Neither step makes the task wait.
 *
 * <p>Only the task thread that owns the state store may use this class.
 */
final class SmallStateCleaning {
  /**
   * Passing this many tombstones takes about as long as a flush and a merge of a few rows, which is
   * two milliseconds. A state that deletes one row for each barrier is thus cleaned after 181
   * barriers, and an outbox after 64.
   */
  private static final long DUE_TOMBSTONES = 16_384;

  /**
   * A range tombstone counts this many times, because RocksDB sorts them all after each new one.
   */
  private static final int RANGE_WEIGHT = 8;

  private final Memtables memtables;

  /** The ids of the families that have been frozen, and not yet merged. */
  private final Set<Integer> unmerged = new HashSet<>();

  private long passed;

  SmallStateCleaning(Memtables memtables) {
    this.memtables = memtables;
  }

  /**
   * Takes note of a barrier that has read all rows. No collection may be in progress.
   *
   * @return the families whose files are to be merged now
   */
  List<ColumnFamilyHandle> atBarrier() throws RocksDBException {
    List<ColumnFamilyHandle> flushed = new ArrayList<>();
    if (!unmerged.isEmpty() && !memtables.isFlushing()) {
      memtables.families().stream()
          .filter(family -> unmerged.contains(family.getID()))
          .forEach(flushed::add);
      unmerged.clear();
    }
    List<ColumnFamilyHandle> littered = new ArrayList<>();
    for (ColumnFamilyHandle family : memtables.families()) {
      long tombstones =
          memtables.deletions(family) + RANGE_WEIGHT * memtables.rangeDeletions(family);
      if (tombstones > 0) {
        passed += tombstones;
        littered.add(family);
      }
    }
    if (passed >= DUE_TOMBSTONES && !littered.isEmpty()) {
      passed = 0;
      memtables.freeze(littered);
      littered.forEach(family -> unmerged.add(family.getID()));
    }
    return flushed;
  }
}
