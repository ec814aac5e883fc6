package io.cairn.storage.state;

import io.cairn.storage.snapshot.LocalSnapshot;
import io.cairn.storage.state.database.SmallRows;
import io.cairn.storage.state.database.StateSettings;
import io.cairn.storage.state.database.StoredSchemas;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.rocksdb.RocksDB;

/**
 * Builds the snapshot of a task from its rows, for tools that write state without running a job.
 * The snapshot's files hold only these rows, and no trace of any others. Only one thread may use an
 * instance.
 */
public final class SnapshotBuilder implements AutoCloseable {
  private final Path directory;
  private final KeyedStateStore store;

  /**
   * Begins a snapshot that every release with users can restore.
   *
   * @param directory a directory that does not exist yet, for the store and the snapshot
   */
  public SnapshotBuilder(
      Path directory, StateSettings settings, SortedMap<String, TaskStateFile.Entry> operatorState)
      throws IOException {
    this.directory = directory;
    this.store =
        new StateOutline(null, new TreeMap<>(), operatorState)
            .open(directory.resolve("store"), settings.withPacedFileBytes(0));
  }

  /** Records the schemas. They replace those that were written as rows of metadata before. */
  public void describe(@Nullable String keySchema, Map<String, String> schemas) {
    String metadata = new String(RocksDB.DEFAULT_COLUMN_FAMILY, StandardCharsets.UTF_8);
    for (SmallRows.Row row : StoredSchemas.rowsOf(keySchema, schemas)) {
      put(metadata, row.key().toByteArray(), row.value().toByteArray());
    }
  }

  /** Writes a row of a column family. Writing is fastest in the order of the keys. */
  public void put(String family, byte[] key, byte[] value) {
    store.uncheckedFamily(family).putUncached(key, value);
  }

  /** Takes the snapshot. Its files stay until the caller deletes the directory. */
  public LocalSnapshot finish() throws IOException {
    return store.snapshotLocal(directory.resolve("snapshot"));
  }

  @Override
  public void close() {
    store.close();
  }
}
