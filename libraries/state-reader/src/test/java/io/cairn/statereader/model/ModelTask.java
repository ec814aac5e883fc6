package io.cairn.statereader.model;

import io.cairn.api.KeyGroupRange;
import io.cairn.statereader.model.Model.Cell;
import io.cairn.storage.snapshot.Bytes;
import io.cairn.storage.state.KeyedStateStore;
import io.cairn.storage.state.database.StateSettings;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;

/** One task of a walk: a real store with its open states. */
final class ModelTask implements AutoCloseable {
  final KeyedStateStore store;
  final KeyGroupRange range;
  final List<Kind.State> states = new ArrayList<>();

  ModelTask(Path directory, StateSettings settings) throws IOException {
    store = KeyedStateStore.open(directory, settings);
    range = settings.range();
  }

  void open(List<Kind> kinds) {
    kinds.forEach(kind -> states.add(kind.open(this)));
  }

  static byte[] bytes(int key) {
    return ByteBuffer.allocate(Integer.BYTES).putInt(key).array();
  }

  static int key(byte[] bytes) {
    return ByteBuffer.wrap(bytes).getInt();
  }

  /** Makes a key the current one, and returns it. */
  int at(int key) {
    store.setCurrentKey(bytes(key), key % Model.GROUPS);
    return key;
  }

  /** Returns a view of this task's cells of one kind. */
  NavigableMap<Cell, Bytes> cells(Model model, Kind kind) {
    return model.in(kind, range.first(), range.last());
  }

  @Override
  public void close() {
    store.close();
  }
}
