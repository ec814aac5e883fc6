package io.cairn.agent.task.bare;

import io.cairn.agent.task.StoreContext;
import io.cairn.agent.task.TaskSnapshots;
import io.cairn.agent.task.exchange.Alignment;
import io.cairn.agent.task.exchange.Elements;
import io.cairn.api.bare.BareMeasurements;
import io.cairn.api.bare.BarrierKind;
import io.cairn.storage.entries.OperatorStateNames;
import java.util.concurrent.CompletableFuture;

/**
 * The barrier and the snapshot of one checkpoint in a bare operator's task. The operator may choose
 * the moment of each step, and the task takes the steps that the operator has left out.
 */
final class BareCheckpoint {
  private final long checkpointId;
  private final BarrierKind kind;
  private final Alignment alignment;
  private final Parts task;
  private boolean sent;
  private boolean taken;

  /**
   * The parts of the task that a checkpoint needs.
   *
   * @param health throws if the task has failed
   */
  record Parts(StoreContext context, BareOutputs outputs, TaskSnapshots snapshots, Check health) {}

  /** A check that throws. */
  interface Check {
    void run() throws Exception;
  }

  BareCheckpoint(long checkpointId, BarrierKind kind, Alignment alignment, Parts task) {
    this.checkpointId = checkpointId;
    this.kind = kind;
    this.alignment = alignment;
    this.task = task;
  }

  void sendBarrier() throws Exception {
    if (!sent) {
      sent = true;
      task.health().run();
      task.snapshots().forwarding();
      task.outputs().mark(checkpointId, Elements.typeOf(kind));
    }
  }

  void takeSnapshot() throws Exception {
    if (taken) {
      return;
    }
    taken = true;
    task.health().run();
    if (kind == BarrierKind.END_OF_INPUT) {
      task.context().store().operatorState().put(OperatorStateNames.ENDED, new byte[] {1});
    }
    task.snapshots().prepared();
    sendBarrier();
    task.snapshots().begin(checkpointId, alignment, CompletableFuture.completedFuture(null));
  }

  BareMeasurements.Aligned aligned() {
    return new BareMeasurements.Aligned(checkpointId, alignment.nanos(), alignment.bytes());
  }
}
