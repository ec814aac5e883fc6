package io.cairn.storage.state.rescale;

import io.cairn.storage.snapshot.LocalSnapshot;
import io.cairn.storage.state.operator.InMemoryOperatorState;
import io.cairn.storage.state.operator.OperatorStateEntry;
import io.cairn.storage.state.operator.OperatorStateStore;
import io.cairn.storage.state.value.IncompatibleStateException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Redistributes the operator state of the old tasks among the new tasks in a rescale. Apart from
 * reading files, this class has no side effects.
 */
final class OperatorStateRedistribution {

  private final int instance;
  private final int parallelism;
  private final List<InMemoryOperatorState> old;

  private OperatorStateRedistribution(
      int instance, int parallelism, List<InMemoryOperatorState> old) {
    this.instance = instance;
    this.parallelism = parallelism;
    this.old = old;
  }

  /** Reads the operator state of all old tasks and returns the new task's share. */
  static InMemoryOperatorState of(RescaleRequest request) throws IOException {
    List<InMemoryOperatorState> old = new ArrayList<>();
    for (StatePart part : request.parts()) {
      old.add(InMemoryOperatorState.read(part.directory().resolve(LocalSnapshot.TASK_STATE_FILE)));
    }
    return of(request.instance(), request.parallelism(), old);
  }

  /**
   * Returns the operator state of one new task.
   *
   * @param old the operator states of the old tasks, in instance order
   */
  static InMemoryOperatorState of(int instance, int parallelism, List<InMemoryOperatorState> old) {
    OperatorStateRedistribution redistribution =
        new OperatorStateRedistribution(instance, parallelism, old);
    TreeSet<String> names = new TreeSet<>();
    old.forEach(state -> names.addAll(state.entries().keySet()));
    InMemoryOperatorState result = new InMemoryOperatorState();
    names.forEach(name -> result.put(name, redistribution.entry(name)));
    if (names.contains(OperatorStateStore.IN_FLIGHT)) {
      result.put(OperatorStateStore.IN_FLIGHT_SHARED, new byte[] {1});
    }
    return result;
  }

  private OperatorStateEntry entry(String name) {
    OperatorStateStore.@Nullable Redistribution how = null;
    @Nullable OperatorStateEntry first = null;
    List<byte[]> all = new ArrayList<>();
    for (InMemoryOperatorState state : old) {
      OperatorStateEntry entry = state.entries().get(name);
      if (entry == null) {
        continue;
      }
      if (first == null) {
        first = entry;
        how = entry.redistribution();
      } else if (entry.redistribution() != how) {
        throw refused(name, "it is a list in some tasks, but of another kind in others");
      }
      all.addAll(entry.elements());
    }
    if (first == null) {
      throw new IllegalStateException("no older task has the operator state " + name);
    }
    if (how == null) {
      return sameBlob(name, first);
    }
    if (name.startsWith(OperatorStateStore.SCHEMA_PREFIX)) {
      Set<ByteBuffer> seen = new HashSet<>();
      all.removeIf(element -> !seen.add(ByteBuffer.wrap(element)));
    }
    return new OperatorStateEntry(
        how, how == OperatorStateStore.Redistribution.UNION ? all : dealt(all));
  }

  private List<byte[]> dealt(List<byte[]> all) {
    List<byte[]> mine = new ArrayList<>();
    for (int i = instance; i < all.size(); i += parallelism) {
      mine.add(all.get(i));
    }
    return mine;
  }

  private OperatorStateEntry sameBlob(String name, OperatorStateEntry first) {
    for (InMemoryOperatorState state : old) {
      OperatorStateEntry entry = state.entries().get(name);
      if (entry == null || !entry.sameAs(first)) {
        throw refused(
            name, "it is a blob that differs between the tasks; only lists can be redistributed");
      }
    }
    return first;
  }

  private IncompatibleStateException refused(String name, String why) {
    return new IncompatibleStateException(
        "operator state " + name,
        "that of " + old.size() + " tasks",
        "that of " + parallelism,
        why);
  }
}
