package io.cairn.cli.state;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.cairn.cli.state.file.FileKind;
import io.cairn.cli.state.file.ReadOptions;
import io.cairn.cli.state.file.StateTable;
import io.cairn.statereader.InspectException;
import io.cairn.statereader.KeyRows;
import io.cairn.statereader.OperatorReader;
import io.cairn.statereader.RowsByKey;
import io.cairn.statereader.StateLayout;
import io.cairn.statereader.rows.RowCursor;
import io.cairn.storage.snapshot.Bytes;
import io.cairn.storage.state.SnapshotBuilder;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The changes that an import makes to the keyed state of one operator. They are first planned, so
 * that the user can see and refuse them before anything is written. They are then applied while the
 * stored rows are copied. Only one thread may use an instance.
 */
final class StateEdit implements Closeable {
  private final OperatorReader reader;
  private final StateTable table;
  private final Path scratch;
  private final Set<Bytes> erased = new HashSet<>();
  private final RowPatch patch;
  private @Nullable ImportedFile file;
  private boolean replace;

  /** Creates an edit of the table's states that changes nothing yet. */
  StateEdit(OperatorReader reader, StateTable table, Path scratch) {
    this.reader = reader;
    this.table = table;
    this.scratch = scratch;
    this.patch = new RowPatch(reader.operator(), scratch);
  }

  /**
   * Leaves out a key. Returns whether it has any state, or deleted rows that are still in a file.
   */
  boolean erase(byte[] key) throws IOException {
    erased.add(Bytes.copyOf(key));
    for (StateLayout state : table.states()) {
      if (new KeyRows(reader, state, key).next()) {
        return true;
      }
    }
    return KeySearch.hasTraces(reader, key);
  }

  /**
   * Returns the object that reads the file.
   *
   * @param replacesAll whether all stored rows are left out, and not only those of the file's keys
   */
  ImportedFile beginFile(String name, FileKind kind, ReadOptions options, boolean replacesAll)
      throws IOException {
    replace = replacesAll;
    for (StateLayout state : table.states()) {
      // A job's own serializer can write a value from JSON once it has shown its class.
      RowCursor rows = reader.rows(state.name());
      if (!reader.custom().isEmpty() && rows.next()) {
        var unusedKey = table.showKey(state.key(rows.key()));
        var unused = state.entries(rows.key(), rows.value(), entry -> state.show(entry).isNull());
      }
    }
    file = new ImportedFile(name, kind, options, reader, table, scratch);
    return file;
  }

  /**
   * Finds all changes, and returns their description.
   *
   * @throws InspectException if the file does not fit the stored state
   */
  ObjectNode plan() throws IOException {
    ObjectNode json = JsonNodeFactory.instance.objectNode().put("operator", reader.operator().id());
    json.put("importedEntries", file == null ? 0 : file.rows().count());
    try (RowsByKey old = new RowsByKey(reader, scratch, false)) {
      new EditPlanner(reader, table, old, file, patch).plan(erased, replace, json);
    }
    if (file != null) {
      file.checkKeys();
      file.close();
    }
    return json;
  }

  /** Returns whether this edit writes a state, which the caller then must not copy. */
  boolean writes(String state) {
    return table.states().stream().anyMatch(one -> one.name().equals(state));
  }

  /** Writes the changed states of a task. The tasks must be written in their order. */
  void write(int instance, SnapshotBuilder out) throws IOException {
    Map<String, String> schemas = new TreeMap<>();
    for (int state = 0; state < table.states().size(); state++) {
      StateLayout layout = table.states().get(state);
      patch.write(instance, state, layout.name(), reader.rows(layout.name(), instance), out);
      schemas.put(layout.name(), layout.schema());
    }
    // The file's values have the newest schema, which this task may not have recorded yet.
    out.describe(reader.keySchema().orElse(null), schemas);
  }

  @Override
  public void close() throws IOException {
    patch.close();
    if (file != null) {
      file.close();
    }
  }
}
