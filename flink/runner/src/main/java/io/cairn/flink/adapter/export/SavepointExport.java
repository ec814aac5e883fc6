package io.cairn.flink.adapter.export;

import io.cairn.api.bare.StoredJob;
import io.cairn.flink.adapter.bytes.Rope;
import io.cairn.flink.adapter.control.ControlState;
import io.cairn.flink.adapter.operatorstate.SnapshotSlot;
import io.cairn.flink.adapter.operatorstate.StoredSubtask;
import io.cairn.flink.adapter.plan.ChainedOperator;
import io.cairn.flink.adapter.plan.Plan;
import io.cairn.flink.adapter.state.StoredKeyedState;
import io.cairn.flink.adapter.version.FlinkApi;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.flink.runtime.checkpoint.FinishedOperatorSubtaskState;
import org.apache.flink.runtime.checkpoint.OperatorState;
import org.apache.flink.runtime.checkpoint.OperatorSubtaskState;
import org.apache.flink.runtime.jobgraph.OperatorID;
import org.apache.flink.runtime.state.OperatorStateHandle;
import org.apache.flink.runtime.state.memory.ByteStreamStateHandle;

/**
 * Writes a checkpoint or savepoint of a Flink job on Cairn as a canonical savepoint of Flink. It
 * needs no cluster, and opens the snapshot of one task at a time.
 *
 * <p>All state is copied as bytes, including the transactions that committers have not committed.
 * Flink commits those when it restores the savepoint, as Cairn would. The job's classes are needed
 * only if a keyed state is stored in several formats, because a serializer has changed.
 */
public final class SavepointExport {
  private final StoredJob job;
  private final SavepointDirectory directory;
  private final ClassLoader loader;

  /** What was written for one subtask. */
  private record Written(boolean isClosed, Map<OperatorID, OperatorSubtaskState> states) {
    boolean hasUnionState() {
      return states.values().stream()
          .flatMap(state -> state.getManagedOperatorState().stream())
          .flatMap(handle -> handle.getStateNameToPartitionOffsets().values().stream())
          .anyMatch(state -> state.getDistributionMode() == OperatorStateHandle.Mode.UNION);
    }
  }

  /** What was written for one vertex. */
  private record Vertex(ControlState.Chain chain, List<Written> subtasks) {
    boolean isClosed() {
      return subtasks.stream().allMatch(Written::isClosed);
    }

    /**
     * Returns whether a closed subtask has union state while other subtasks are still open. Flink
     * takes no savepoint in this situation, because the union state would be lost.
     */
    boolean needsStateOfClosedSubtasks() {
      return !isClosed()
          && subtasks.stream().anyMatch(one -> one.isClosed() && one.hasUnionState());
    }
  }

  private SavepointExport(StoredJob job, SavepointDirectory directory, ClassLoader loader) {
    this.job = job;
    this.directory = directory;
    this.loader = loader;
  }

  /**
   * Writes a savepoint. Any classes of the job are loaded with the thread's context class loader.
   *
   * @param target a directory on one of Flink's file systems, which must be absent or empty
   * @return the URI from which Flink restores the savepoint
   * @throws IOException if the savepoint cannot be written. Its files are then deleted.
   */
  public static String write(StoredJob job, String target) throws IOException {
    ControlState control = controlStateOf(job);
    try (SavepointDirectory directory = SavepointDirectory.create(target)) {
      ClassLoader loader = Thread.currentThread().getContextClassLoader();
      List<OperatorState> states = new SavepointExport(job, directory, loader).statesOf(control);
      return directory.complete(control.checkpointId(), states);
    }
  }

  private static ControlState controlStateOf(StoredJob job) throws IOException {
    if (job.parallelism(Plan.CONTROL_ID) == 1) {
      try (StoredJob.Task task = job.open(Plan.CONTROL_ID, 0)) {
        List<Rope> stored = SnapshotSlot.read(task);
        if (stored.size() == 1) {
          return ControlState.decode(stored.get(0).toArray());
        }
      }
    }
    throw new IOException(
        "only the state of a job from 'cairn flink run' or 'cairn flink sql' can be "
            + "written for Flink");
  }

  private List<OperatorState> statesOf(ControlState control) throws IOException {
    List<Vertex> vertices = new ArrayList<>();
    for (ControlState.Chain chain : control.chains()) {
      List<Written> subtasks = new ArrayList<>();
      for (int i = 0; i < job.parallelism(chain.id()); i++) {
        subtasks.add(writeSubtask(chain, i));
      }
      if (subtasks.isEmpty()) {
        throw new IOException("the checkpoint lacks the operator " + chain.id());
      }
      vertices.add(new Vertex(chain, subtasks));
    }
    // Decide once for all vertices whether single closed subtasks are marked as finished, because
    // Flink checks that the senders of a finished subtask have finished too.
    boolean marksClosed = vertices.stream().noneMatch(Vertex::needsStateOfClosedSubtasks);
    List<OperatorState> states = new ArrayList<>();
    for (Vertex vertex : vertices) {
      for (ChainedOperator operator : vertex.chain().operators()) {
        OperatorState state = stateOf(vertex, operator, marksClosed);
        byte[] coordinator = control.coordinators().get(operator.id());
        if (coordinator != null && !state.isFullyFinished()) {
          state.setCoordinatorState(
              new ByteStreamStateHandle(operator.id().toString(), coordinator));
        }
        states.add(state);
      }
    }
    return states;
  }

  private Written writeSubtask(ControlState.Chain chain, int index) throws IOException {
    try (StoredJob.Task task = job.open(chain.id(), index)) {
      if (task.hasInFlightRecords()) {
        throw new IOException(
            "the checkpoint is unaligned, and has in-flight records; export a savepoint");
      }
      StoredSubtask subtask = StoredSubtask.read(task);
      StoredKeyedState keyed = new StoredKeyedState(task.rows(), loader);
      Set<OperatorID> withKeys = keyed.operators();
      Map<OperatorID, OperatorSubtaskState> states = new HashMap<>();
      for (ChainedOperator operator : chain.operators()) {
        OperatorSubtaskState own = subtask.stateOf(operator.id());
        OperatorSubtaskState.Builder state =
            OperatorSubtaskState.builder()
                .setManagedOperatorState(directory.write(own.getManagedOperatorState()))
                .setRawOperatorState(directory.write(own.getRawOperatorState()));
        if (withKeys.contains(operator.id())) {
          state.setManagedKeyedState(directory.write(keyed.reader(operator.id())));
        }
        states.put(operator.id(), state.build());
      }
      return new Written(subtask.isClosed(), states);
    } catch (IOException e) {
      throw new IOException(
          "cannot write the state of %s/%d for Flink: %s"
              .formatted(chain.id(), index, e.getMessage()),
          e);
    }
  }

  private static OperatorState stateOf(
      Vertex vertex, ChainedOperator operator, boolean marksClosed) {
    String name = operator.name().isEmpty() ? null : operator.name();
    String uid = operator.uid().orElse(null);
    int parallelism = vertex.subtasks().size();
    int maxParallelism = vertex.chain().maxParallelism();
    OperatorState state =
        FlinkApi.operatorState(
            name, uid, operator.id(), parallelism, maxParallelism, vertex.isClosed());
    for (int i = 0; i < parallelism && !vertex.isClosed(); i++) {
      Written subtask = vertex.subtasks().get(i);
      OperatorSubtaskState own = subtask.states().get(operator.id());
      if (subtask.isClosed() && marksClosed) {
        state.putState(i, FinishedOperatorSubtaskState.INSTANCE);
      } else if (own != null && own.hasState()) {
        state.putState(i, own);
      }
    }
    return state;
  }
}
