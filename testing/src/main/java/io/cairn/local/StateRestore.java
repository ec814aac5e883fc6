package io.cairn.local;

import io.cairn.agent.Directories;
import io.cairn.api.GraphDescription;
import io.cairn.api.Internal;
import io.cairn.api.OperatorDescription;
import io.cairn.storage.state.database.StateResources;
import io.cairn.storage.state.database.StateSettings;
import io.cairn.storage.state.rescale.RescaleRequest;
import io.cairn.storage.state.rescale.StatePart;
import io.cairn.storage.state.rescale.StateRescale;
import io.cairn.storage.state.value.KeyGroups;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.IntFunction;

/**
 * Writes the initial state of a job's tasks from the snapshots of a local checkpoint. Operators are
 * matched by their ids, and their state is redistributed if their parallelism has changed.
 *
 * @param before the job's graph when the checkpoint was taken
 */
@Internal
public record StateRestore(GraphDescription before, Snapshots snapshots) {

  /** The snapshots of the checkpoint. */
  public interface Snapshots {
    /** Copies the snapshot of the task with this number to a directory that does not exist yet. */
    void copy(int task, Path target) throws IOException;
  }

  /** Prepares the restore of a checkpoint whose snapshots are in one directory. */
  static StateRestore from(LocalSavepoint saved) {
    return new StateRestore(
        saved.graph(), (task, to) -> Directories.copy(saved.snapshot(task), to));
  }

  /**
   * The restore of one operator.
   *
   * @param snapshots the operator's snapshots, numbered by instance
   * @param from the parallelism in the checkpoint
   * @param to the parallelism after the restore
   */
  public record Operator(Snapshots snapshots, int from, int to, int keyGroups) {
    /** Writes the state of one instance to a directory that does not exist yet. */
    public void restore(int instance, StateResources resources, Path state) throws IOException {
      Files.createDirectories(state.getParent());
      if (from == to) {
        snapshots.copy(instance, state);
        return;
      }
      List<StatePart> parts = new ArrayList<>();
      for (int part = 0; part < from; part++) {
        Path copy = state.resolveSibling(state.getFileName() + "-of-" + part);
        snapshots.copy(part, copy);
        parts.add(new StatePart(copy, KeyGroups.rangeOf(part, keyGroups, from)));
      }
      StateSettings settings = StateSettings.of(resources, keyGroups, instance, to);
      StateRescale.assemble(new RescaleRequest(state, settings, instance, to, parts));
    }
  }

  /**
   * Writes the state of all tasks of a graph.
   *
   * @param stateOf returns the state directory of the task with a given number
   */
  public void restore(GraphDescription now, StateResources resources, IntFunction<Path> stateOf)
      throws IOException {
    restore(now, resources, stateOf, Set.of());
  }

  /** Writes the state of all tasks, except that of the dropped operators. */
  void restore(
      GraphDescription now,
      StateResources resources,
      IntFunction<Path> stateOf,
      Set<String> dropped)
      throws IOException {
    for (OperatorDescription operator : now.operators()) {
      int first = now.firstTask(now.indexOf(operator.id()));
      if (dropped.contains(operator.id())
          || before.operators().stream().noneMatch(o -> o.id().equals(operator.id()))) {
        continue;
      }
      int old = before.indexOf(operator.id());
      int from = before.operators().get(old).parallelism();
      Snapshots own =
          (instance, target) -> snapshots.copy(before.firstTask(old) + instance, target);
      Operator restored = new Operator(own, from, operator.parallelism(), now.keyGroups());
      for (int instance = 0; instance < operator.parallelism(); instance++) {
        restored.restore(instance, resources, stateOf.apply(first + instance));
      }
    }
  }
}
