package io.cairn.agent.task;

import io.cairn.agent.task.exchange.Alignment;
import java.util.concurrent.CompletableFuture;

/**
 * Takes the snapshots of one task. At each barrier, {@link Task} calls the three methods in the
 * order in which they are declared, and reads no input in between.
 */
public interface TaskSnapshots {

  /** Notes that the checkpoint's barrier has arrived on all inputs. */
  void reached(long checkpointId);

  /**
   * Notes that the user code has written its state.
   *
   * @throws InterruptedException if the task was stopped meanwhile, so that the state may be
   *     incomplete
   */
  void prepared() throws InterruptedException;

  /**
   * Captures the task's state. The state does not change while this method runs. The snapshot's
   * files are written in the background.
   *
   * @param outside a future for the task's pending work in an external system; it must complete
   *     before the snapshot is acknowledged
   */
  void begin(long checkpointId, Alignment alignment, CompletableFuture<Void> outside)
      throws Exception;

  /** Called just before the task passes the barrier on to its outputs. */
  default void forwarding() {}
}
