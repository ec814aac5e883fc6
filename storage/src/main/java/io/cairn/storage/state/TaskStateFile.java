package io.cairn.storage.state;

import io.cairn.storage.snapshot.Bytes;
import io.cairn.storage.snapshot.LocalSnapshot;
import io.cairn.storage.snapshot.SealedBytes;
import io.cairn.storage.state.database.SmallRows;
import io.cairn.storage.state.operator.InMemoryOperatorState;
import io.cairn.storage.state.operator.OperatorStateStore;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The content of a snapshot's file {@code task-state}, for tools that read it without a store.
 *
 * @param entries the operator state, by name
 * @param families if the keyed state is small, the rows of each column family in key order.
 *     Otherwise it is empty, and the rows are in RocksDB's files.
 */
public record TaskStateFile(
    SortedMap<String, Entry> entries, Map<String, List<Map.Entry<Bytes, Bytes>>> families) {

  /**
   * One entry of the operator state.
   *
   * @param redistribution how a rescale treats the list, or null for a blob, which has one element
   */
  public record Entry(
      OperatorStateStore.@Nullable Redistribution redistribution, List<byte[]> elements) {}

  /** Parses and verifies the file of the given task. */
  public static TaskStateFile parse(byte[] content, String task) throws IOException {
    InMemoryOperatorState state =
        InMemoryOperatorState.read(
            content, new SealedBytes.Origin(LocalSnapshot.TASK_STATE_FILE, 0, task));
    SortedMap<String, Entry> entries = new TreeMap<>();
    state
        .entries()
        .forEach((name, one) -> entries.put(name, new Entry(one.redistribution(), one.elements())));
    Map<String, List<Map.Entry<Bytes, Bytes>>> families = new TreeMap<>();
    for (SmallRows.Family family : state.rows().map(SmallRows::families).orElse(List.of())) {
      families.put(
          family.name(),
          family.rows().stream().map(row -> Map.entry(row.key(), row.value())).toList());
    }
    return new TaskStateFile(entries, families);
  }
}
