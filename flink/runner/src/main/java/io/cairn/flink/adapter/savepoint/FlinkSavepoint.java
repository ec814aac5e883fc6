package io.cairn.flink.adapter.savepoint;

import io.cairn.api.bare.BareContext;
import io.cairn.flink.adapter.state.StoredKeyedState;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.apache.flink.configuration.Configuration;
import org.apache.flink.runtime.OperatorIDPair;
import org.apache.flink.runtime.checkpoint.CheckpointProperties;
import org.apache.flink.runtime.checkpoint.OperatorState;
import org.apache.flink.runtime.checkpoint.OperatorSubtaskState;
import org.apache.flink.runtime.checkpoint.RoundRobinOperatorStateRepartitioner;
import org.apache.flink.runtime.checkpoint.StateAssignmentOperation;
import org.apache.flink.runtime.checkpoint.StateObjectCollection;
import org.apache.flink.runtime.checkpoint.TaskStateSnapshot;
import org.apache.flink.runtime.checkpoint.metadata.CheckpointMetadata;
import org.apache.flink.runtime.jobgraph.JobGraph;
import org.apache.flink.runtime.jobgraph.OperatorID;
import org.apache.flink.runtime.state.CompletedCheckpointStorageLocation;
import org.apache.flink.runtime.state.IncrementalRemoteKeyedStateHandle;
import org.apache.flink.runtime.state.KeyGroupRange;
import org.apache.flink.runtime.state.KeyGroupRangeAssignment;
import org.apache.flink.runtime.state.KeyGroupsSavepointStateHandle;
import org.apache.flink.runtime.state.KeyGroupsStateHandle;
import org.apache.flink.runtime.state.KeyedStateHandle;
import org.apache.flink.runtime.state.OperatorStateHandle;
import org.jspecify.annotations.Nullable;

/**
 * A savepoint or a retained checkpoint of Flink, from which a job starts on Cairn. An instance
 * holds only the metadata. The state is read when Flink's operators are opened.
 *
 * <p>The client calls {@link #applyTo} when it submits the job. The tasks read the savepoint at
 * each start until the job has a checkpoint of its own. They never change or delete it.
 */
public final class FlinkSavepoint {
  private final String location;
  private final CheckpointMetadata metadata;
  private final ClassLoader loader;
  private final Map<OperatorID, OperatorState> states = new LinkedHashMap<>();

  private FlinkSavepoint(String location, CheckpointMetadata metadata, ClassLoader loader) {
    this.loader = loader;
    this.location = location;
    this.metadata = metadata;
    metadata.getOperatorStates().forEach(state -> states.put(state.getOperatorID(), state));
  }

  /**
   * Reads the metadata of a savepoint.
   *
   * @param path the savepoint's directory or its file {@code _metadata}, on any of Flink's file
   *     systems
   * @param loader the job's class loader
   * @throws SavepointRefusedException if there is no readable savepoint
   */
  public static FlinkSavepoint read(String path, ClassLoader loader)
      throws SavepointRefusedException {
    try {
      CompletedCheckpointStorageLocation found = SavepointFiles.find(path);
      return new FlinkSavepoint(
          found.getExternalPointer(), SavepointFiles.readMetadata(found, loader), loader);
    } catch (IOException e) {
      throw new SavepointRefusedException(path, e);
    }
  }

  /** Returns the absolute URI of the savepoint's directory. The tasks are given this location. */
  public String location() {
    return location;
  }

  /** Returns the savepoint's checkpoint id. Flink's operators must see only higher ids after it. */
  public long checkpointId() {
    return metadata.getCheckpointId();
  }

  /** Returns whether this is a checkpoint. Old versions of Flink have not recorded that. */
  boolean isCheckpoint() {
    CheckpointProperties properties = metadata.getCheckpointProperties();
    return properties != null && !properties.isSavepoint();
  }

  /**
   * Returns the line that tells the user for how long Cairn needs Flink's files.
   *
   * @param takesCheckpoints whether the job takes checkpoints while it runs
   */
  public String neededUntil(boolean takesCheckpoints) {
    return ("Keep %s%s until the job has %s. Cairn only reads these files, and does not need them"
            + " afterwards.")
        .formatted(
            location,
            isCheckpoint() ? " and the files that it shares with other checkpoints" : "",
            takesCheckpoints ? "completed its first checkpoint on Cairn" : "ended");
  }

  /** Returns a warning if Flink's job has completed a checkpoint after this one. */
  public Optional<String> warningOfNewer() {
    return (isCheckpoint() ? SavepointFiles.newerThan(location) : Optional.<String>empty())
        .map(
            newer ->
                ("Flink has completed the newer checkpoint %s, so this job repeats output that"
                        + " Flink has committed; to avoid that, end Flink's job and start from its"
                        + " last checkpoint")
                    .formatted(newer));
  }

  /**
   * Checks that a job can start from this savepoint. Each vertex that has no maximum parallelism
   * yet gets the maximum parallelism of its stored state, so this method must be called before a
   * default is chosen.
   *
   * @param allowNonRestoredState whether state may be dropped if no operator of the job claims it
   * @return a line for each operator whose state is dropped
   * @throws SavepointRefusedException if the savepoint cannot be read, or does not fit the job
   */
  public List<String> applyTo(JobGraph job, boolean allowNonRestoredState)
      throws SavepointRefusedException {
    return new SavepointCheck(this, job).run(allowNonRestoredState);
  }

  /** Refuses a native savepoint that was taken while RocksDB's timers were on the heap. */
  public void requireTimers(Configuration settings) throws SavepointRefusedException {
    String key = "state.backend.rocksdb.timer-service.factory";
    if (isCheckpoint() || !settings.getString(key, "").equalsIgnoreCase("HEAP")) {
      return;
    }
    try {
      for (OperatorState state : metadata().getOperatorStates()) {
        if (FormatCheck.mayLackTimers(state, loader())) {
          throw new IOException(
              ("a native savepoint has no timers if %s is HEAP: take one with 'flink savepoint"
                      + " --type canonical', or remove that setting if the job has no timers")
                  .formatted(key));
        }
      }
    } catch (IOException e) {
      throw new SavepointRefusedException(location(), e);
    }
  }

  /** Returns the state of an operator's coordinator, or null if the savepoint has none. */
  public byte @Nullable [] coordinatorState(OperatorIDPair operator) {
    OperatorState state = find(operator);
    return state == null || state.getCoordinatorState() == null
        ? null
        : state.getCoordinatorState().getData();
  }

  /**
   * Returns whether all subtasks of an operator had ended before the savepoint. Such an operator is
   * not opened again, and sends nothing but the end of its output.
   */
  private boolean isFinished(OperatorIDPair operator) {
    OperatorState state = find(operator);
    return state != null && state.isFullyFinished();
  }

  /**
   * Returns the state from which Flink restores one subtask, divided as Flink would divide it. The
   * union state is complete. The keyed state is left to {@link #copyKeyedState}.
   *
   * @param chain the operators of the subtask's vertex
   * @return {@link TaskStateSnapshot#FINISHED_ON_RESTORE} if the vertex had ended, or null if the
   *     savepoint has no state for it, so that its operators start as new ones
   */
  @Nullable TaskStateSnapshot stateOf(List<OperatorIDPair> chain, int subtask, int parallelism) {
    if (chain.stream().anyMatch(this::isFinished)) {
      return TaskStateSnapshot.FINISHED_ON_RESTORE;
    }
    if (chain.stream().noneMatch(this::hasSubtaskState)) {
      return null;
    }
    TaskStateSnapshot snapshot = new TaskStateSnapshot(chain.size(), false);
    for (OperatorIDPair operator : chain) {
      OperatorState state = find(operator);
      snapshot.putSubtaskStateByOperatorID(
          operator.getGeneratedOperatorID(),
          state == null
              ? OperatorSubtaskState.builder().build()
              : shareOf(state, subtask, parallelism));
    }
    return snapshot;
  }

  /**
   * Copies the keyed state and the timers of one subtask into the task's empty key-value store.
   * This must be done before the subtask's operators are opened, and takes as long as reading that
   * state.
   *
   * @param chain the operators of the subtask's vertex
   * @throws IOException if a file cannot be read, or the thread is interrupted
   */
  void copyKeyedState(List<OperatorIDPair> chain, BareContext task) throws IOException {
    StoredKeyedState tables = new StoredKeyedState(task.rows(), loader);
    for (OperatorIDPair operator : chain) {
      OperatorState state = find(operator);
      if (state == null || !SavepointCheck.isKeyed(state)) {
        continue;
      }
      OperatorID id = operator.getGeneratedOperatorID();
      try {
        copy(state, new KeyedTarget(tables, id, state.getMaxParallelism(), loader), task);
      } catch (IOException e) {
        // The cause comes first, because the line of a task's failure has a limited length.
        throw new IOException(
            "cannot copy Flink's keyed state: %s; it is the state of %s in %s"
                .formatted(e, SavepointCheck.describe(state), location),
            e);
      }
    }
  }

  private static void copy(OperatorState state, KeyedTarget target, BareContext task)
      throws IOException {
    KeyGroupRange owned =
        KeyGroupRangeAssignment.computeKeyGroupRangeForOperatorIndex(
            target.maxParallelism(), task.task().parallelism(), task.task().instance());
    for (KeyedStateHandle handle :
        StateAssignmentOperation.getManagedKeyedStateHandles(state, owned)) {
      if (handle instanceof KeyGroupsSavepointStateHandle canonical) {
        KeyedStateFile.read(canonical, target);
      } else if (handle instanceof KeyGroupsStateHandle ofHeap) {
        HeapStateFile.read(ofHeap, target);
      } else if (handle instanceof IncrementalRemoteKeyedStateHandle database) {
        RocksDbFiles.read(database, owned, target, task.scratchDirectory());
      } else {
        throw new IOException("its format has changed since the job was submitted");
      }
    }
    for (KeyedStateHandle timers : StateAssignmentOperation.getRawKeyedStateHandles(state, owned)) {
      HeapTimersFile.read((KeyGroupsStateHandle) timers, target);
    }
  }

  /**
   * Returns whether the savepoint has an entry, even an empty one, for a subtask of an operator.
   */
  boolean hasSubtaskState(OperatorIDPair operator) {
    OperatorState state = find(operator);
    return state != null && state.getNumberCollectedStates() > 0;
  }

  private static OperatorSubtaskState shareOf(OperatorState state, int subtask, int parallelism) {
    return OperatorSubtaskState.builder()
        .setManagedOperatorState(
            repartition(state, OperatorSubtaskState::getManagedOperatorState, subtask, parallelism))
        .setRawOperatorState(
            repartition(state, OperatorSubtaskState::getRawOperatorState, subtask, parallelism))
        .build();
  }

  private static StateObjectCollection<OperatorStateHandle> repartition(
      OperatorState state,
      Function<OperatorSubtaskState, Collection<OperatorStateHandle>> handles,
      int subtask,
      int parallelism) {
    List<List<OperatorStateHandle>> old = new ArrayList<>();
    for (int i = 0; i < state.getParallelism(); i++) {
      OperatorSubtaskState ofSubtask = state.getState(i);
      old.add(ofSubtask == null ? List.of() : List.copyOf(handles.apply(ofSubtask)));
    }
    return new StateObjectCollection<>(
        RoundRobinOperatorStateRepartitioner.INSTANCE
            .repartitionState(old, old.size(), parallelism)
            .get(subtask));
  }

  /**
   * Returns an operator's state. As in Flink, a uid hash takes precedence over the generated id.
   */
  @Nullable OperatorState find(OperatorIDPair operator) {
    OperatorState byHash = operator.getUserDefinedOperatorID().map(states::get).orElse(null);
    return byHash != null ? byHash : states.get(operator.getGeneratedOperatorID());
  }

  ClassLoader loader() {
    return loader;
  }

  CheckpointMetadata metadata() {
    return metadata;
  }
}
