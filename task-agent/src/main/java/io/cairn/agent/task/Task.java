package io.cairn.agent.task;

import io.cairn.storage.state.OperatorStateStore;
import java.util.List;

/** One operator of a chain: its user code, its state, and the channels out of it. */
public final class Task {
  private final int task;
  private final TaskCode code;
  private final List<OutputPort> ports;
  private final OperatorStateStore state;
  private final TaskSnapshots snapshots;
  private boolean ended;

  /**
   * Makes one whose code is not open yet.
   *
   * @param task its number in the job
   * @param outputs where its code emits, by their numbers; each has a type of its own
   */
  public Task(
      int task,
      TaskCode code,
      List<? extends TaskOutput<?>> outputs,
      OperatorStateStore state,
      TaskSnapshots snapshots) {
    this.task = task;
    this.code = code;
    this.ports = outputs.stream().flatMap(output -> output.ports().stream()).toList();
    this.state = state;
    this.snapshots = snapshots;
    this.ended = state.get(OperatorStateNames.ENDED) != null;
  }

  /** Its number in the job. */
  public int task() {
    return task;
  }

  TaskCode code() {
    return code;
  }

  /**
   * Whether the end of input is behind the state, now or in the checkpoint it was restored from.
   */
  boolean isEnded() {
    return ended;
  }

  /**
   * The task has reached a barrier, and {@link #cut} follows. At the job's last barrier the code
   * emits what it has left.
   *
   * @return whether the input has ended with this barrier
   */
  boolean reach(Barrier barrier) throws Exception {
    snapshots.reached(barrier.checkpointId());
    if (!barrier.last() || ended) {
      return false;
    }
    ended = true;
    code.endOfInput();
    state.put(OperatorStateNames.ENDED, new byte[] {1});
    return true;
  }

  /**
   * Passes the barrier on and takes the snapshot at it. Nothing is read or emitted in between, so
   * that the cut is the same, and the tasks behind align meanwhile.
   *
   * @param overtaken what the barrier has overtaken: to be read after a restore, and so state
   */
  void cut(
      Barrier barrier, Alignment alignment, List<InFlightRecords> overtaken, ChainOutputs outputs)
      throws Exception {
    long checkpointId = barrier.checkpointId();
    code.prepare(checkpointId);
    InFlightRecords.keep(overtaken, state);
    snapshots.prepared();
    for (OutputPort port : ports) {
      port.barrier(barrier);
    }
    outputs.flush();
    snapshots.begin(checkpointId, alignment, code.outside());
  }
}
