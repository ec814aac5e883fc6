package io.cairn.storage.state;

import io.cairn.storage.snapshot.LocalSnapshot;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import org.jspecify.annotations.Nullable;
import org.rocksdb.RocksDB;

/**
 * A task's state without its keyed rows. A store that is opened from an outline accepts and refuses
 * the same declarations as the task's real store, so new code can be tried on it without a
 * download.
 *
 * @param keySchema the recorded schema of the keys, or null if there is none
 * @param schemas the recorded schema of each keyed state, by name
 * @param operatorState the task's operator state, by name
 */
public record StateOutline(
    @Nullable String keySchema,
    SortedMap<String, String> schemas,
    SortedMap<String, TaskStateFile.Entry> operatorState) {

  /** Opens a store with this outline, in a directory that does not exist yet. */
  public KeyedStateStore open(Path directory, StateSettings settings) throws IOException {
    InMemoryOperatorState state = new InMemoryOperatorState();
    for (Map.Entry<String, TaskStateFile.Entry> named : operatorState.entrySet()) {
      TaskStateFile.Entry entry = named.getValue();
      if (entry.redistribution() == null) {
        state.put(named.getKey(), entry.elements().get(0));
      } else {
        state.putList(named.getKey(), entry.redistribution(), entry.elements());
      }
    }
    byte[] file = keySchema == null && schemas.isEmpty() ? state.seal() : state.seal(rows());
    Files.write(Files.createDirectories(directory).resolve(LocalSnapshot.TASK_STATE_FILE), file);
    return KeyedStateStore.open(directory, settings);
  }

  private SmallRows rows() {
    List<SmallRows.Family> families = new ArrayList<>();
    String metadata = new String(RocksDB.DEFAULT_COLUMN_FAMILY, StandardCharsets.UTF_8);
    families.add(new SmallRows.Family(metadata, StoredSchemas.rowsOf(keySchema, schemas)));
    schemas.keySet().forEach(name -> families.add(new SmallRows.Family(name, List.of())));
    return new SmallRows(families);
  }
}
