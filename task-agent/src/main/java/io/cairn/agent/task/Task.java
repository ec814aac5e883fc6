package io.cairn.agent.task;

import io.cairn.agent.task.exchange.Alignment;
import io.cairn.agent.task.exchange.Barrier;
import io.cairn.agent.task.exchange.ChainOutputs;
import io.cairn.agent.task.exchange.InFlightRecords;
import io.cairn.agent.task.exchange.OutputPort;
import io.cairn.storage.entries.OperatorStateNames;
import io.cairn.storage.state.operator.OperatorStateStore;
import java.util.List;

/**
 * One parallel instance of an operator within an operator chain. It ties together the user code,
 * the operator state and the output channels, and takes the snapshot at each barrier.
 */
public final class Task {
  private final int task;
  private final TaskCode code;
  private final List<OutputPort> ports;
  private final OperatorStateStore state;
  private final TaskSnapshots snapshots;
  private boolean ended;

  /**
   * Creates a task whose code is not open yet.
   *
   * @param task the task's number in the job
   * @param outputs the outputs to which the code emits; each may have a different record type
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

  /** Returns the task's number in the job. */
  public int task() {
    return task;
  }

  TaskCode code() {
    return code;
  }

  /**
   * Returns whether the task's input has ended. It may have ended since the task started, or
   * already before the restored checkpoint was taken.
   */
  boolean isEnded() {
    return ended;
  }

  /**
   * Notifies the task that it has reached a barrier. The caller must call {@link #cut} next. At the
   * job's final barrier, the user code sees the end of its input and emits its remaining results.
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
   * Forwards a barrier and takes the task's snapshot. The barrier is sent first, so that downstream
   * tasks can align while the snapshot is taken. No record is read or emitted in between, so the
   * snapshot matches the barrier's position exactly.
   *
   * @param inFlight the in-flight records, which are stored in the snapshot and processed after a
   *     restore
   */
  void cut(
      Barrier barrier, Alignment alignment, List<InFlightRecords> inFlight, ChainOutputs outputs)
      throws Exception {
    long checkpointId = barrier.checkpointId();
    code.prepare(checkpointId);
    InFlightRecords.keep(inFlight, state);
    snapshots.prepared();
    snapshots.forwarding();
    for (OutputPort port : ports) {
      port.barrier(barrier);
    }
    outputs.flush();
    snapshots.begin(checkpointId, alignment, code.outside());
  }
}
