package io.cairn.testing;

import io.cairn.agent.runtime.TaskDirectories;
import io.cairn.agent.runtime.TaskFailure;
import io.cairn.agent.runtime.TaskListener;
import io.cairn.agent.runtime.TaskSnapshot;
import io.cairn.agent.snapshot.Directories;
import io.cairn.api.GraphDescription;
import io.cairn.api.JobDefinition;
import io.cairn.api.OperatorDescription;
import io.cairn.storage.snapshot.LocalSnapshot;
import io.cairn.storage.state.KeyGroups;
import io.cairn.storage.state.RescaleRequest;
import io.cairn.storage.state.StatePart;
import io.cairn.storage.state.StateRescale;
import io.cairn.storage.state.StateResources;
import io.cairn.storage.state.StateSettings;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * Provides the directories for one attempt of a {@link SteppedJob}, and collects the snapshots that
 * its tasks take. An attempt is one run of the job between restarts. A later attempt restores its
 * state from these snapshots.
 */
final class TakenSnapshots implements TaskDirectories, TaskListener {
  private final Path directory;
  private final JobDefinition job;
  private final Map<Integer, LocalSnapshot> taken = new HashMap<>();
  private long checkpoint;

  TakenSnapshots(Path directory, JobDefinition job) {
    this.directory = directory;
    this.job = job;
  }

  void begin(long checkpointId) {
    checkpoint = checkpointId;
    taken.clear();
  }

  long checkpoint() {
    return checkpoint;
  }

  boolean isWhole() {
    return taken.size() == job.graph().tasks();
  }

  /**
   * Returns a copy of this object once the checkpoint has completed. Later checkpoints do not
   * change the copy.
   */
  TakenSnapshots whole() {
    if (!isWhole()) {
      throw new IllegalStateException(
          "only the tasks " + taken.keySet() + " have taken a snapshot");
    }
    TakenSnapshots whole = new TakenSnapshots(directory, job);
    whole.checkpoint = checkpoint;
    whole.taken.putAll(taken);
    return whole;
  }

  /**
   * Writes the initial state of the next attempt's tasks below {@code target}. Operators are
   * matched by their ids, and their state is redistributed if their parallelism has changed.
   */
  void restore(JobDefinition next, StateResources resources, Path target) throws IOException {
    GraphDescription before = job.graph();
    GraphDescription now = next.graph();
    for (OperatorDescription operator : now.operators()) {
      int first = now.firstTask(now.indexOf(operator.id()));
      if (before.operators().stream().noneMatch(o -> o.id().equals(operator.id()))) {
        continue;
      }
      int old = before.indexOf(operator.id());
      int from = before.operators().get(old).parallelism();
      for (int instance = 0; instance < operator.parallelism(); instance++) {
        Path state = target.resolve("state").resolve(Integer.toString(first + instance));
        Files.createDirectories(state.getParent());
        if (from == operator.parallelism()) {
          place(before.firstTask(old) + instance, state);
          continue;
        }
        List<StatePart> parts = new ArrayList<>();
        for (int part = 0; part < from; part++) {
          Path copy = state.resolveSibling(state.getFileName() + "-of-" + part);
          place(before.firstTask(old) + part, copy);
          parts.add(new StatePart(copy, KeyGroups.rangeOf(part, before.keyGroups(), from)));
        }
        StateSettings settings =
            StateSettings.of(resources, now.keyGroups(), instance, operator.parallelism());
        StateRescale.assemble(
            new RescaleRequest(state, settings, instance, operator.parallelism(), parts));
      }
    }
  }

  private void place(int task, Path target) throws IOException {
    LocalSnapshot snapshot = Objects.requireNonNull(taken.get(task));
    if (snapshot.isInMemory()) {
      Files.createDirectories(target);
      Files.write(target.resolve(LocalSnapshot.TASK_STATE_FILE), snapshot.content().toByteArray());
    } else {
      Directories.copy(snapshot.directory(), target);
    }
  }

  @Override
  public Path state(int task) {
    return directory.resolve("state").resolve(Integer.toString(task));
  }

  @Override
  public Path snapshot(int task, long checkpointId) {
    Path parent = directory.resolve("snapshots").resolve(Integer.toString(task));
    try {
      return Files.createDirectories(parent).resolve(Long.toString(checkpointId));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Override
  public void snapshot(int task, TaskSnapshot snapshot) {
    if (snapshot.checkpointId() == checkpoint) {
      taken.put(task, snapshot.local());
    }
  }

  @Override
  public void declined(int task, long checkpointId, String reason) {
    throw new IllegalStateException("task " + task + " has declined the checkpoint: " + reason);
  }

  @Override
  public void running(int task) {}

  @Override
  public void endOfInput(int task) {}

  @Override
  public void barrierTaken(int task, long checkpointId) {}

  @Override
  public void committed(int task, long checkpointId) {}

  @Override
  public void failed(TaskFailure failure) {}
}
