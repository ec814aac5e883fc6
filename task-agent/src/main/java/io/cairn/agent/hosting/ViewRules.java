package io.cairn.agent.hosting;

import io.cairn.agent.runtime.Orders;
import io.cairn.agent.task.exchange.Barrier;
import io.cairn.protocol.v1.CheckpointKind;
import io.cairn.protocol.v1.JobView;
import io.cairn.protocol.v1.RunningCheckpoint;
import java.time.Duration;
import java.util.Set;

/**
 * Translates a job view into orders for the job's tasks, such as the order to start a checkpoint. A
 * job view is the message in which the leading coordinator tells the agents the current state of a
 * job. This class has no side effects.
 */
public final class ViewRules {
  private ViewRules() {}

  /** Returns the orders that follow from this view. */
  public static Orders orders(JobView view) {
    Orders orders =
        Orders.NONE
            .settle(
                view.getSettledCheckpoint(),
                view.getRunningList().stream().map(RunningCheckpoint::getCheckpointId).toList(),
                Set.copyOf(view.getFinishingList()))
            .complete(view.getCompletedCheckpoint());
    for (RunningCheckpoint running : view.getRunningList()) {
      if (running.getAcksWanted() && !running.hasBeginAfterMillis()) {
        CheckpointKind kind = running.getKind();
        boolean last = kind == CheckpointKind.CHECKPOINT_KIND_FINAL;
        boolean halts =
            kind == CheckpointKind.CHECKPOINT_KIND_FINAL_SAVEPOINT
                || kind == CheckpointKind.CHECKPOINT_KIND_RELOCATION
                || kind == CheckpointKind.CHECKPOINT_KIND_RESCALE
                || kind == CheckpointKind.CHECKPOINT_KIND_UPGRADE;
        boolean savepoint =
            kind == CheckpointKind.CHECKPOINT_KIND_SAVEPOINT
                || kind == CheckpointKind.CHECKPOINT_KIND_FINAL_SAVEPOINT;
        orders = orders.trigger(new Barrier(running.getCheckpointId(), last, halts, savepoint));
        if (running.hasUnalignAfterMillis()) {
          orders =
              orders.unalignAfter(
                  running.getCheckpointId(), Duration.ofMillis(running.getUnalignAfterMillis()));
        }
      }
    }
    return view.getDraining() ? orders.drain() : orders;
  }
}
