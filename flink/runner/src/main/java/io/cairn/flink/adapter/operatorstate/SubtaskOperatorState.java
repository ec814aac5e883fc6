package io.cairn.flink.adapter.operatorstate;

import io.cairn.api.TaskContext;
import io.cairn.flink.adapter.bytes.Rope;
import io.cairn.flink.adapter.operatorstate.SubtaskSnapshot.Part;
import io.cairn.flink.adapter.operatorstate.SubtaskSnapshot.Phase;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import org.apache.flink.runtime.checkpoint.OperatorSubtaskState;
import org.apache.flink.runtime.checkpoint.TaskStateSnapshot;
import org.apache.flink.runtime.jobgraph.OperatorID;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the operator state of one subtask's operator chain in the snapshots of its Cairn task. Only
 * the task's thread may use it, in this order:
 *
 * <ol>
 *   <li>The subtask calls {@link #open} while the task opens.
 *   <li>It sends the state that other subtasks may need (its {@link #offer}) to the control task,
 *       which stands in for Flink's JobManager. The answer is the state assigned to this subtask,
 *       one of the {@link OperatorStateExchange#shares}.
 *   <li>It passes that share to {@link #restore}, and opens Flink's operators with the result.
 *   <li>It calls {@link #save} before each barrier, and {@link #closed} if it closes the operators
 *       before the job ends.
 * </ol>
 */
public final class SubtaskOperatorState {
  private final TaskContext task;
  private final List<OperatorID> operators;
  private final SnapshotSlot slot;
  private final boolean hasCheckpoint;
  private boolean hadAllFinished;

  /** The snapshots that Cairn has restored. After a rescale, there may be none or several. */
  private List<SubtaskSnapshot> inherited;

  /**
   * The newest snapshot, if it was taken after the operators had finished. It is kept for {@link
   * #closed}.
   */
  private List<Part> finalParts = List.of();

  /** The union state and the phase in the newest snapshot. */
  private List<SubtaskSnapshot> newestUnion = List.of();

  /** The bytes of the newest snapshot, or the share before the first one. They may be in files. */
  private Rope newestBytes = Rope.join(List.of());

  /** Decides about the state that a task has restored for one operator. */
  public interface Claims {
    /**
     * Returns whether the state stays in this task under its id.
     *
     * @param matters whether dropping it would lose anything
     * @throws IOException if no operator claims it, and it may not be dropped
     */
    boolean keeps(OperatorID stored, boolean matters) throws IOException;

    /** Hears the names of an operator's states that have elements and do not stay in this task. */
    default void leaves(OperatorID stored, List<String> states) {}
  }

  private SubtaskOperatorState(TaskContext task, List<OperatorID> operators) throws IOException {
    this.task = task;
    this.operators = operators;
    slot = new SnapshotSlot(task);
    hasCheckpoint = slot.isRestored();
    inherited = new ArrayList<>();
    for (Rope stored : slot.restored()) {
      inherited.addAll(SubtaskSnapshot.decode(stored));
    }
  }

  /**
   * Declares the state in a task that is opening, and reads what Cairn has restored.
   *
   * @param operators the generated ids of all operators of the chain
   * @param claims decides about the stored state of each operator
   */
  public static SubtaskOperatorState open(
      TaskContext task, Collection<OperatorID> operators, Claims claims) throws IOException {
    SubtaskOperatorState state = new SubtaskOperatorState(task, List.copyOf(operators));
    List<SubtaskSnapshot> claimed = new ArrayList<>();
    for (SubtaskSnapshot snapshot : state.inherited) {
      List<Part> parts = new ArrayList<>();
      for (Part part : snapshot.parts()) {
        if (claims.keeps(part.operator(), snapshot.phase() != Phase.CLOSED)) {
          // Flink drops the state of a closed subtask, whose results have all been emitted. Union
          // and broadcast state belong to the other subtasks too.
          boolean closed = snapshot.phase() == Phase.CLOSED;
          parts.add(closed ? part.with(part.stream().withoutSplitState()) : part);
        } else {
          claims.leaves(part.operator(), snapshot.filledStates(part.operator()));
        }
      }
      claimed.add(snapshot.with(parts));
    }
    state.inherited = claimed;
    return state;
  }

  /**
   * Returns whether the task was restored from a checkpoint or savepoint of Cairn. If so, it must
   * not read the savepoint of Flink from which the job once started.
   */
  public boolean hasCheckpoint() {
    return hasCheckpoint;
  }

  /**
   * Returns the state that other subtasks may need. That is the union state, or all state if the
   * parallelism has changed. The result may be larger than one message of a channel.
   */
  public Rope offer() throws IOException {
    SubtaskSnapshot own = own();
    if (own == null) {
      return SubtaskSnapshot.encode(inherited);
    }
    return SubtaskSnapshot.encode(List.of(unionOf(own)));
  }

  /** Returns what the subtask would {@link #offer} after it has restored its newest snapshot. */
  public Rope nextOffer() throws IOException {
    return SubtaskSnapshot.encode(newestUnion);
  }

  private static SubtaskSnapshot unionOf(SubtaskSnapshot snapshot) {
    return snapshot.with(
        snapshot.parts().stream()
            .filter(part -> part.stream().hasUnionState())
            .map(part -> part.with(part.stream().select(true)))
            .toList());
  }

  /** Returns the subtask's own snapshot, or null if it has none or the parallelism has changed. */
  private @Nullable SubtaskSnapshot own() {
    boolean unchanged =
        inherited.size() == 1
            && inherited.get(0).parallelism() == task.parallelism()
            && inherited.get(0).subtask() == task.instance();
    return unchanged ? inherited.get(0) : null;
  }

  /**
   * Returns the state from which Flink restores the chain. The result has no keyed state, because
   * keyed state stays in the task's key-value store. The result is {@linkplain
   * TaskStateSnapshot#isTaskFinished marked as finished} if the saved snapshot had that mark. After
   * a rescale, the result has the mark only if the snapshots of all old subtasks had it. Call this
   * method once.
   *
   * @param share this subtask's element of {@link OperatorStateExchange#shares}
   * @return null if the vertex starts without a checkpoint, and {@link
   *     TaskStateSnapshot#FINISHED_ON_RESTORE} if all its subtasks were {@link #closed}
   */
  public @Nullable TaskStateSnapshot restore(Rope share) throws IOException {
    List<SubtaskSnapshot> received = SubtaskSnapshot.decode(share);
    newestBytes = share;
    SubtaskSnapshot own = own();
    inherited = List.of();
    if (received.isEmpty()) {
      return null;
    }
    SubtaskSnapshot whole = received.get(0);
    hadAllFinished = whole.phase() != Phase.RUNNING;
    if (whole.phase() == Phase.CLOSED) {
      put(Phase.CLOSED, List.of());
      return TaskStateSnapshot.FINISHED_ON_RESTORE;
    }
    if (own != null) {
      List<Part> parts = new ArrayList<>();
      own.parts().forEach(part -> parts.add(part.with(part.stream().select(false))));
      parts.addAll(whole.parts());
      whole = own.with(parts);
    }
    TaskStateSnapshot state =
        new TaskStateSnapshot(operators.size(), whole.phase() != Phase.RUNNING);
    for (OperatorID operator : operators) {
      state.putSubtaskStateByOperatorID(operator, whole.stateOf(operator));
    }
    return state;
  }

  /** Takes the place of {@link #restore} if the operators begin again without their state. */
  public void discard() {
    inherited = List.of();
  }

  /** Returns, after {@link #restore}, whether all old subtasks of the vertex had finished. */
  public boolean hadAllFinished() {
    return hadAllFinished;
  }

  /**
   * Puts the operator state of the chain into the task's next snapshot.
   *
   * @param snapshot what the operators have written. It must say whether they have finished. It is
   *     {@link TaskStateSnapshot#FINISHED_ON_RESTORE} if the subtask was restored with that
   *     constant.
   * @throws IOException if an operator has written raw keyed state, or the state is too large
   */
  public void save(TaskStateSnapshot snapshot) throws IOException {
    for (Map.Entry<OperatorID, OperatorSubtaskState> state : snapshot.getSubtaskStateMappings()) {
      if (state.getValue().getRawKeyedState().hasState()) {
        throw new IOException(
            ("the Flink operator %s in %s writes raw keyed state, which Cairn cannot "
                    + "store: use managed keyed state")
                .formatted(state.getKey(), task.operatorId()));
      }
    }
    List<Part> parts = SubtaskSnapshot.partsOf(snapshot);
    newestBytes.deleteFiles();
    newestBytes = Rope.join(parts.stream().map(part -> part.stream().bytes()).toList());
    if (snapshot.isTaskFinished()) {
      finalParts = parts;
      put(snapshot.isTaskDeployedAsFinished() ? Phase.CLOSED : Phase.FINISHED, parts);
    } else {
      put(Phase.RUNNING, parts);
    }
  }

  /**
   * Records that the operators have finished, have committed everything and are closed. All later
   * snapshots of the task say so, without another call of {@link #save}. A restore reopens the
   * subtask if other subtasks of its vertex were not closed, and then gives it only union and
   * broadcast state.
   */
  public void closed() throws IOException {
    put(Phase.CLOSED, finalParts);
  }

  /** Leaves the task's next snapshot without operator state. */
  public void clear() throws IOException {
    newestUnion = List.of();
    slot.put(SubtaskSnapshot.encode(List.of()));
  }

  private void put(Phase phase, List<Part> parts) throws IOException {
    var snapshot = new SubtaskSnapshot(task.instance(), task.parallelism(), phase, parts);
    newestUnion = List.of(unionOf(snapshot));
    slot.put(SubtaskSnapshot.encode(List.of(snapshot)));
  }
}
