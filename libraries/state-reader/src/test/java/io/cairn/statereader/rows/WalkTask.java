package io.cairn.statereader.rows;

import io.cairn.api.KeyGroupRange;
import io.cairn.api.TaskBlocks;
import io.cairn.api.bare.Rows;
import io.cairn.storage.snapshot.SnapshotFile;
import io.cairn.storage.snapshot.StoredSnapshot;
import io.cairn.storage.state.KeyedStateStore;
import io.cairn.storage.state.StateSettings;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;

/** One task of a {@link ChangelogWalk}: a real store, and what its agent and its standby keep. */
final class WalkTask implements AutoCloseable {
  final KeyedStateStore store;
  final TaskBlocks blocks;
  final KeyGroupRange range;

  /** The snapshots that the next upload may reuse. */
  StoredSnapshot base;

  List<StoredSnapshot> rescaledFrom = List.of();

  /** The files of the previous snapshot. */
  List<SnapshotFile> listed = List.of();

  WalkTask(Path directory, StateSettings settings) throws IOException {
    store = KeyedStateStore.open(directory, settings);
    range = settings.range();
    blocks = store.blocks(ModelState.BLOCK_STATE, "bytes");
    var unused = blocks.series();
  }

  /** Makes one random change to a row, in the store and in the model. */
  void change(ModelState model, Random random, int mostBytes) {
    int group = range.first() + random.nextInt(range.last() - range.first() + 1);
    // Half of the changes are to a few keys, so that they meet within one changelog.
    int keys = random.nextBoolean() ? 2 : ModelState.KEYS / ModelState.GROUPS;
    int key = group + ModelState.GROUPS * random.nextInt(keys);
    String table = ModelState.TABLES.get(random.nextInt(ModelState.TABLES.size()));
    byte[] value = new byte[random.nextInt(mostBytes)];
    random.nextBytes(value);
    Rows rows = store.rows().open(table);
    switch (random.nextInt(8)) {
      case 0 -> {
        rows.delete(ModelState.key(key));
        model.of(table).remove(ModelState.row(key));
      }
      case 1, 2 -> {
        rows.append(ModelState.key(key), value, 0, value.length);
        model.of(table).merge(ModelState.row(key), value, WalkTask::joined);
      }
      case 3 -> {
        long number = random.nextInt(ModelState.BLOCKS);
        blocks.put(ModelState.series(range.first()), number, value);
        model.of(ModelState.BLOCK_STATE).put(ModelState.blockRow(range.first(), number), value);
      }
      default -> {
        rows.put(ModelState.key(key), value, 0, value.length);
        model.of(table).put(ModelState.row(key), value);
      }
    }
  }

  private static byte[] joined(byte[] first, byte[] second) {
    return ByteBuffer.allocate(first.length + second.length).put(first).put(second).array();
  }

  /** Deletes a range of rows, and the table files within it. */
  void deleteRange(ModelState model, int upTo) {
    blocks.removeUpTo(ModelState.series(range.first()), upTo);
    model
        .of(ModelState.BLOCK_STATE)
        .subMap(ModelState.blockRow(range.first(), 0), ModelState.blockRow(range.first(), upTo + 1))
        .clear();
  }

  @Override
  public void close() {
    store.close();
  }
}
