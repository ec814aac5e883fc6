package io.cairn.cli.state;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.cairn.agent.inspect.KeyRows;
import io.cairn.agent.inspect.OperatorReader;
import io.cairn.agent.inspect.StateLayout;
import io.cairn.agent.inspect.rows.RowCursor;
import io.cairn.cli.state.file.StateTable;
import io.cairn.storage.snapshot.Bytes;
import io.cairn.storage.state.KeyGroups;
import io.cairn.storage.state.SnapshotBuilder;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * The changes that an import makes to the keyed state of one operator. They are applied while the
 * stored rows are copied. Only one thread may use an instance.
 */
final class StateEdit implements Closeable {
  private final OperatorReader reader;
  private final StateTable table;
  private final Set<Bytes> erased = new HashSet<>();
  private final GivenRows given;
  private boolean replace;
  private long kept;
  private long removed;

  /** Creates an edit of the table's states that changes nothing yet. */
  StateEdit(OperatorReader reader, StateTable table, Path scratch) {
    this.reader = reader;
    this.table = table;
    this.given = new GivenRows(reader.operator(), table, scratch);
  }

  /** Leaves out a key. Returns whether it has any state. */
  boolean erase(byte[] key) throws IOException {
    erased.add(Bytes.copyOf(key));
    for (StateLayout state : table.states()) {
      if (new KeyRows(reader, state, key).next()) {
        return true;
      }
    }
    return false;
  }

  /**
   * Returns the object that takes the rows of the file.
   *
   * @param replacesAll whether all stored rows are left out, and not only those of the file's keys
   */
  GivenRows beginFile(boolean replacesAll, boolean allowNull) throws IOException {
    replace = replacesAll;
    given.begin(!replacesAll, allowNull);
    for (StateLayout state : table.states()) {
      // A job's own serializer can write a value from JSON once it has shown its class.
      RowCursor rows = reader.rows(state.name());
      if (!reader.custom().isEmpty() && rows.next()) {
        var unusedKey = table.showKey(state.key(rows.key()));
        var unused = state.entries(rows.key(), rows.value(), entry -> state.show(entry).isNull());
      }
    }
    return given;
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
      merge(layout, reader.rows(layout.name(), instance), given.of(instance, state), out);
      schemas.put(layout.name(), layout.schema());
    }
    // The file's values have the newest schema, which this task may not have recorded yet.
    out.describe(reader.keySchema().orElse(null), schemas);
  }

  private void merge(StateLayout state, RowCursor old, GivenRows.Rows file, SnapshotBuilder out)
      throws IOException {
    while (old.next()) {
      while (file.hasRowBefore(old.key())) {
        file.writeNext(out);
      }
      Bytes key = Bytes.copyOf(state.key(old.key()));
      if (replace || erased.contains(key) || file.replaces(StateLayout.keyGroup(old.key()), key)) {
        removed++;
      } else {
        kept++;
        out.put(state.name(), old.key(), old.value());
      }
    }
    while (file.hasRowBefore(StateLayout.groupStart(KeyGroups.MAX))) {
      file.writeNext(out);
    }
  }

  ObjectNode describe() {
    ObjectNode json = JsonNodeFactory.instance.objectNode().put("operator", reader.operator().id());
    return json.put("importedEntries", given.count())
        .put("removedRows", removed)
        .put("keptRows", kept);
  }

  @Override
  public void close() throws IOException {
    given.close();
  }
}
