package io.cairn.storage.state.rescale;

import io.cairn.api.KeyGroupRange;
import io.cairn.storage.state.compaction.FamilyClip;
import io.cairn.storage.state.database.StateDatabase;
import io.cairn.storage.state.database.StateSettings;
import io.cairn.storage.state.rows.CurrentKey;
import io.cairn.storage.state.value.KeyGroups;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import org.rocksdb.ColumnFamilyHandle;
import org.rocksdb.LiveFileMetaData;
import org.rocksdb.RocksDBException;

/**
 * Removes unwanted key groups from the column families of a RocksDB database during a rescale. A
 * <i>row</i> is a key-value pair in RocksDB. Only the thread that opened the database may use this
 * class.
 */
final class FamilyTrim {

  private final StateDatabase database;

  FamilyTrim(StateDatabase database) {
    this.database = database;
  }

  /**
   * Deletes all rows outside a range of key groups. Files that contain only unwanted rows are
   * dropped. The remaining unwanted rows are covered by range tombstones, and later compactions
   * free their disk space. The cost therefore does not depend on the number of rows.
   */
  void keepOnly(KeyGroupRange range) throws RocksDBException {
    byte[] begin = CurrentKey.groupPrefix(0);
    byte[] first = CurrentKey.groupPrefix(range.first());
    byte[] after = CurrentKey.groupPrefix(range.last() + 1);
    byte[] end = CurrentKey.groupPrefix(KeyGroups.MAX);
    for (var family : database.stateHandles().entrySet()) {
      ColumnFamilyHandle handle = family.getValue();
      if (Arrays.compareUnsigned(begin, first) < 0 && reachesBelow(family.getKey(), first)) {
        remove(handle, begin, first);
      }
      if (Arrays.compareUnsigned(after, end) < 0 && reachesUpTo(family.getKey(), after)) {
        remove(handle, after, end);
      }
    }
  }

  private void remove(ColumnFamilyHandle handle, byte[] from, byte[] until)
      throws RocksDBException {
    database.db().deleteFilesInRanges(handle, List.of(from, until), false);
    database.db().deleteRange(handle, database.writeOptions(), from, until);
  }

  /**
   * Physically removes the rows and tombstones outside an old task's key groups, on the sides where
   * the new task goes on with another old task. Usually nothing is left to do, because the old task
   * has removed them while it ran.
   */
  void clipTowardsNeighbours(
      String state, ColumnFamilyHandle handle, KeyGroupRange old, StateSettings task)
      throws RocksDBException {
    FamilyClip clip = new FamilyClip(database.db(), state, handle, task.compactedFileBytes());
    if (task.range().first() < old.first()) {
      clip.clip(FamilyClip.Edge.below(old));
    }
    if (task.range().last() > old.last()) {
      clip.clip(FamilyClip.Edge.above(old));
    }
  }

  boolean hasFiles(String state) {
    return !files(state).isEmpty();
  }

  private boolean reachesBelow(String state, byte[] row) {
    return files(state).stream()
        .anyMatch(file -> Arrays.compareUnsigned(file.smallestKey(), row) < 0);
  }

  private boolean reachesUpTo(String state, byte[] row) {
    return files(state).stream()
        .anyMatch(file -> Arrays.compareUnsigned(file.largestKey(), row) >= 0);
  }

  private List<LiveFileMetaData> files(String state) {
    byte[] name = state.getBytes(StandardCharsets.UTF_8);
    return database.db().getLiveFilesMetaData().stream()
        .filter(file -> Arrays.equals(file.columnFamilyName(), name))
        .toList();
  }
}
