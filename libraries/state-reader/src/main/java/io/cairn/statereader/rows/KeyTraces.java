package io.cairn.statereader.rows;

import io.cairn.storage.snapshot.Bytes;
import io.cairn.storage.snapshot.LocalSnapshot;
import io.cairn.storage.snapshot.SnapshotFile;
import io.cairn.storage.snapshot.SnapshotReader;
import io.cairn.storage.state.TaskStateFile;
import io.cairn.storage.state.database.ChangelogFile;
import io.cairn.storage.state.value.KeyGroups;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Arrays;

/**
 * Searches single files of snapshots for the rows of a key, including rows that no job can read any
 * more. A deleted row stays in its SST file until a compaction rewrites that file. The marker of
 * the deletion repeats the key, and so may the bounds of a file in RocksDB's manifest.
 *
 * <p>The search needs no schema. Each row begins with its key group, which is followed by the
 * length and the bytes of its key, either at once or after a time.
 *
 * @param group the key's group
 * @param key the length and the bytes of the serialized key
 */
public record KeyTraces(int group, Bytes key) {
  private static final int[] KEY_POSITIONS = {Short.BYTES, Short.BYTES + Long.BYTES};

  /** Returns the search for a serialized key in a job with this number of key groups. */
  public static KeyTraces of(byte[] key, int keyGroups) {
    return new KeyTraces(
        KeyGroups.ofKey(key, keyGroups),
        Bytes.copyOf(
            ByteBuffer.allocate(Integer.BYTES + key.length).putInt(key.length).put(key).array()));
  }

  /** Returns whether the file of a snapshot with this name has a trace of the key. */
  public boolean areIn(String name, SnapshotReader.StoredFile file) throws IOException {
    byte[] wanted = key.toByteArray();
    if (name.endsWith(".sst")) {
      return areIn(new SstTable(file), wanted);
    }
    byte[] content = file.open().read(0, file.length());
    if (name.endsWith(SnapshotFile.CHANGELOG)) {
      boolean[] found = {false};
      ChangelogFile.read(
          name,
          content,
          (kind, family, row, value) ->
              found[0] |=
                  isRow(row, 0, wanted)
                      || (kind == ChangelogFile.Kind.RANGE_DELETION && isRow(value, 0, wanted)));
      return found[0];
    }
    if (name.equals(LocalSnapshot.TASK_STATE_FILE)) {
      return TaskStateFile.parse(content, "").families().values().stream()
          .flatMap(rows -> rows.stream())
          .anyMatch(row -> isRow(row.getKey().toByteArray(), 0, wanted));
    }
    for (int at = 0; at < content.length; at++) {
      if (isRow(content, at, wanted)) {
        return true;
      }
    }
    return false;
  }

  private boolean areIn(SstTable table, byte[] wanted) throws IOException {
    for (SstBlock ranges = table.rangeTombstones(); ranges != null && ranges.next(); ) {
      if (isRow(ranges.key(), 0, wanted) || isRow(ranges.value(), 0, wanted)) {
        return true;
      }
    }
    byte[] start = {(byte) (group >> Byte.SIZE), (byte) group};
    SstBlock index = table.index();
    for (boolean more = index.seek(start); more; more = index.next()) {
      SstBlock block = table.data(index.handle());
      for (boolean inBlock = block.seek(start); inBlock; inBlock = block.next()) {
        if (!hasGroup(block.key(), 0)) {
          return false;
        } else if (isRow(block.key(), 0, wanted)) {
          return true;
        }
      }
    }
    return false;
  }

  private boolean hasGroup(byte[] bytes, int at) {
    return at + 1 < bytes.length
        && ((bytes[at] & 0xff) << Byte.SIZE | (bytes[at + 1] & 0xff)) == group;
  }

  private boolean isRow(byte[] bytes, int at, byte[] wanted) {
    if (!hasGroup(bytes, at)) {
      return false;
    }
    for (int position : KEY_POSITIONS) {
      int end = at + position + wanted.length;
      if (end <= bytes.length
          && Arrays.equals(bytes, at + position, end, wanted, 0, wanted.length)) {
        return true;
      }
    }
    return false;
  }
}
