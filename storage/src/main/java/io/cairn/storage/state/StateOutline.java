package io.cairn.storage.state;

import io.cairn.encoding.migration.SchemaHistory;
import io.cairn.storage.snapshot.LocalSnapshot;
import io.cairn.storage.state.database.SmallRows;
import io.cairn.storage.state.database.StateSettings;
import io.cairn.storage.state.database.StoredSchemas;
import io.cairn.storage.state.operator.InMemoryOperatorState;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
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
 * @param histories the history of each schema that has changed, by the state's name or under {@link
 *     io.cairn.storage.state.schema.SchemaRows#KEYS}
 */
public record StateOutline(
    @Nullable String keySchema,
    SortedMap<String, String> schemas,
    SortedMap<String, TaskStateFile.Entry> operatorState,
    SortedMap<String, SchemaHistory> histories) {

  /** Creates the outline of a state whose schemas have never changed. */
  public StateOutline(
      @Nullable String keySchema,
      SortedMap<String, String> schemas,
      SortedMap<String, TaskStateFile.Entry> operatorState) {
    this(keySchema, schemas, operatorState, new TreeMap<>());
  }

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
    List<SmallRows.Row> rows = new ArrayList<>(StoredSchemas.rowsOf(keySchema, schemas));
    // Of two rows with the same key, the later one counts.
    histories.forEach((name, history) -> rows.addAll(StoredSchemas.rowsOf(name, history)));
    families.add(new SmallRows.Family(metadata, rows));
    schemas.keySet().forEach(name -> families.add(new SmallRows.Family(name, List.of())));
    return new SmallRows(families);
  }
}
