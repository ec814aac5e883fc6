package io.cairn.storage.state;

import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.rocksdb.RocksDBException;

/**
 * Merges the schemas of several old tasks into a new task's database during a rescale. All old
 * tasks ran the same code, but their schemas can differ: a task keeps a state's older schema until
 * it opens that state. Only the database's owner thread may use this class.
 */
final class PartSchemas {

  private final StoredSchemas target;

  PartSchemas(StoredSchemas target) {
    this.target = target;
  }

  /**
   * Adds the schemas of one old task. Two schemas of a state are rejected only if neither can
   * evolve into the other.
   */
  void take(StoredSchemas part) throws RocksDBException {
    @Nullable String key = part.key();
    if (key != null) {
      target.key(key);
    }
    Map<String, String> known = target.states();
    for (Map.Entry<String, String> state : part.states().entrySet()) {
      String name = state.getKey();
      try {
        target.state(name, state.getValue());
      } catch (IncompatibleStateException e) {
        @Nullable String newer = known.get(name);
        if (newer == null) {
          throw e;
        }
        target.replace(name, state.getValue(), newer);
      }
    }
  }
}
