package io.cairn.testing;

import io.cairn.agent.Directories;
import io.cairn.agent.runtime.TaskDirectories;
import io.cairn.agent.runtime.TaskFailure;
import io.cairn.agent.runtime.TaskListener;
import io.cairn.agent.runtime.TaskSnapshot;
import io.cairn.api.JobDefinition;
import io.cairn.api.JobPlan;
import io.cairn.api.OperatorKind;
import io.cairn.local.LocalCoordinator;
import io.cairn.local.StateRestore;
import io.cairn.storage.snapshot.LocalSnapshot;
import io.cairn.storage.state.database.StateResources;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Provides the directories for one attempt of a {@link SteppedJob}, and collects the snapshots that
 * its tasks take. An attempt is one run of the job between restarts. A later attempt restores its
 * state from these snapshots.
 */
final class TakenSnapshots implements TaskDirectories, TaskListener {
  private final Path directory;
  private final JobDefinition job;
  private final Map<Integer, LocalSnapshot> taken = new HashMap<>();
  private final Set<Integer> exhausted = new HashSet<>();
  private final Map<Integer, Long> committed = new ConcurrentHashMap<>();

  private final LocalCoordinator coordinator;

  TakenSnapshots(Path directory, JobDefinition job, LocalCoordinator coordinator) {
    this.coordinator = coordinator;
    this.directory = directory;
    this.job = job;
  }

  void begin() {
    taken.clear();
  }

  /** Returns whether all source tasks have reported the end of their input. */
  boolean isExhausted() {
    return exhausted.size() == tasksOf(OperatorKind.SOURCE);
  }

  /** Returns whether all sink tasks have committed up to a checkpoint. */
  boolean hasCommitted(long checkpointId) {
    return committed.values().stream().filter(id -> id >= checkpointId).count()
        == tasksOf(OperatorKind.SINK);
  }

  private int tasksOf(OperatorKind kind) {
    return job.plan().nodes().stream()
        .filter(node -> node.kind() == kind)
        .mapToInt(JobPlan.Node::parallelism)
        .sum();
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
    TakenSnapshots whole = new TakenSnapshots(directory, job, coordinator);
    whole.taken.putAll(taken);
    return whole;
  }

  /** Writes the initial state of the next attempt's tasks below {@code target}. */
  void restore(JobDefinition next, StateResources resources, Path target) throws IOException {
    new StateRestore(job.graph(), this::place)
        .restore(next.graph(), resources, new TakenSnapshots(target, next, coordinator)::state);
  }

  void place(int task, Path target) throws IOException {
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
    if (coordinator.acknowledge(snapshot.checkpointId(), task)) {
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
  public void endOfInput(int task) {
    exhausted.add(task);
  }

  @Override
  public void barrierTaken(int task, long checkpointId) {}

  @Override
  public void committed(int task, long checkpointId, long tookMillis) {
    committed.merge(task, checkpointId, Math::max);
  }

  @Override
  public void failed(TaskFailure failure) {}
}
