package io.cairn.storage.state.rescale;

import io.cairn.api.KeyGroupRange;
import io.cairn.api.bare.TableMetadata;
import io.cairn.encoding.migration.SchemaHistory;
import io.cairn.storage.state.database.StoredSchemas;
import io.cairn.storage.state.schema.SchemaRows;
import io.cairn.storage.state.schema.SchemaRules;
import io.cairn.storage.state.value.IncompatibleStateException;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.rocksdb.RocksDBException;

/**
 * Merges the state schemas of several old tasks during a rescale, and records the result in a new
 * task's database. Only the thread that opened that database may use this class.
 *
 * <p>All old tasks ran the same code, but their recorded schemas can still differ. The reason is
 * that a task updates the recorded schema of a state only when it opens that state. A task that has
 * not opened the state still has the schema from an earlier version of the job.
 */
final class PartSchemas {

  private final StoredSchemas target;

  PartSchemas(StoredSchemas target) {
    this.target = target;
  }

  /**
   * Adds the schemas of one old task. If another task has already contributed a different schema
   * for the same state, one of the two schemas must be able to evolve into the other. Otherwise,
   * this method throws.
   *
   * @param range the old task's key groups. Tables keep their metadata for these key groups.
   */
  void take(StoredSchemas part, KeyGroupRange range) throws RocksDBException {
    @Nullable String key = part.key();
    if (key != null && !takeHistory(part, SchemaRows.KEYS)) {
      target.key(key);
    }
    Map<String, String> known = target.states();
    for (Map.Entry<String, String> state : part.states().entrySet()) {
      String name = state.getKey();
      try {
        if (!takeHistory(part, name)) {
          target.state(name, state.getValue());
        }
      } catch (IncompatibleStateException e) {
        @Nullable String newer = known.get(name);
        if (newer == null || isTagged(part, name) || isTagged(target, name)) {
          throw e;
        }
        target.replace(name, state.getValue(), newer);
      }
      for (TableMetadata metadata : part.metadata(name, range)) {
        target.addMetadata(name, metadata);
      }
    }
  }

  /**
   * Merges the history of a state, whose values the old tasks may have rewritten to a different
   * extent. Returns false if only the schemas need to be compared.
   */
  private boolean takeHistory(StoredSchemas part, String name) throws RocksDBException {
    SchemaHistory history = Objects.requireNonNull(part.history(name));
    SchemaHistory known = target.history(name);
    if (known == null) {
      target.record(name, history);
      return true;
    }
    if (!known.schema().equals(history.schema()) && !known.isTagged() && !history.isTagged()) {
      return false;
    }
    target.record(name, SchemaRules.merged(name, known, history));
    return true;
  }

  private static boolean isTagged(StoredSchemas schemas, String name) throws RocksDBException {
    SchemaHistory history = schemas.history(name);
    return history != null && history.isTagged();
  }
}
