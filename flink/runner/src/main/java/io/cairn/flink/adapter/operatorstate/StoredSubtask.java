package io.cairn.flink.adapter.operatorstate;

import io.cairn.api.bare.StoredJob;
import io.cairn.flink.adapter.bytes.Rope;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import org.apache.flink.runtime.checkpoint.OperatorSubtaskState;
import org.apache.flink.runtime.jobgraph.OperatorID;

/** The operator state of one subtask in a checkpoint, read without running the subtask. */
public final class StoredSubtask {
  private final SubtaskSnapshot snapshot;

  private StoredSubtask(SubtaskSnapshot snapshot) {
    this.snapshot = snapshot;
  }

  /** Reads what {@link SubtaskOperatorState} has saved in a task, which must stay open. */
  public static StoredSubtask read(StoredJob.Task task) throws IOException {
    List<Rope> stored = SnapshotSlot.read(task);
    if (stored.size() != 1) {
      throw new IOException("a task has " + stored.size() + " snapshots of Flink's operators");
    }
    return new StoredSubtask(SubtaskSnapshot.decode(stored.get(0)).get(0));
  }

  /** Reads the outline of a task. Returns nothing if its operator state is too large for that. */
  public static Optional<StoredSubtask> readOutline(StoredJob.Task task) throws IOException {
    Optional<byte[]> stored = SnapshotSlot.readSmall(task);
    return stored.isEmpty()
        ? Optional.empty()
        : SubtaskSnapshot.decode(Rope.of(stored.get())).stream()
            .findFirst()
            .map(StoredSubtask::new);
  }

  /** Returns whether an operator has written operator state that a restore would give it. */
  public boolean hasStateOf(OperatorID operator) {
    return !isClosed()
        && snapshot.parts().stream().anyMatch(part -> part.operator().equals(operator));
  }

  /** Returns the names of an operator's states that have elements. */
  public List<String> filledStates(OperatorID operator) {
    return snapshot.filledStates(operator);
  }

  SubtaskSnapshot snapshot() {
    return snapshot;
  }

  /** Returns whether the subtask had ended, so that it has nothing left to emit or to commit. */
  public boolean isClosed() {
    return snapshot.phase() == SubtaskSnapshot.Phase.CLOSED;
  }

  /** Returns the managed and raw operator state that an operator has written. */
  public OperatorSubtaskState stateOf(OperatorID operator) {
    return snapshot.stateOf(operator);
  }
}
