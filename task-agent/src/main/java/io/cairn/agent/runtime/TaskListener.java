package io.cairn.agent.runtime;

import java.io.IOException;

/**
 * Receives the events of an attempt's tasks. Several tasks may call this listener at the same time,
 * and an exception from any method fails the task.
 *
 * <p>{@link #snapshot} and {@link #declined} are called on the threads that finish local snapshots,
 * and never after the task has stopped. {@link #failed} and {@link #committed} may be called on any
 * thread. The other methods are called on the task's thread, which waits for them.
 */
public interface TaskListener {

  /** Called when a task has restored its state, connected its channels and begun to process. */
  void running(int task);

  /** Called once when a source task has reached the end of its input, or has been drained. */
  void endOfInput(int task);

  /** Called when a source task has reached the barrier of a checkpoint. Its snapshot follows. */
  void barrierTaken(int task, long checkpointId);

  /**
   * Called when a snapshot is complete on this machine. The task has kept processing since the
   * barrier.
   *
   * @throws IOException if the snapshot cannot be recorded; the task then declines the checkpoint
   */
  void snapshot(int task, TaskSnapshot snapshot) throws IOException;

  /**
   * Called when a task could not take its snapshot. The task keeps running and forwards the
   * barrier. This method may also be called on the task's thread.
   *
   * @param reason one human-readable line
   */
  void declined(int task, long checkpointId, String reason);

  /**
   * Called when a sink task has committed all its transactions up to this checkpoint.
   *
   * @param tookMillis the time since the task could begin the commit
   */
  void committed(int task, long checkpointId, long tookMillis);

  /** Called when something happens at a task whose snapshot for this checkpoint was an idle one. */
  default void active(int task, long checkpointId) {}

  /** Called when a task leaves bytes for the job's client. */
  default void result(byte[] result) {}

  /**
   * Called once, for the first failure of the attempt. This method must not wait for the attempt to
   * stop, because it may run on a task's thread.
   */
  void failed(TaskFailure failure);
}
