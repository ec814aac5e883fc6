package io.cairn.flink.adapter.task;

import java.util.Optional;
import java.util.function.BooleanSupplier;

/** Feeds the first operator of a chain. Only the task's thread may use it. */
interface ChainInput {

  /**
   * Reads from the chain's source. Does nothing if upstream subtasks send the input.
   *
   * @return whether more can be read at once; otherwise the task is woken when there is more
   */
  default boolean read(int budget) throws Exception {
    return false;
  }

  /** Returns whether all input has been passed to the chain. */
  boolean hasEnded();

  /** Returns whether any record has been passed to the chain since the subtask was restored. */
  boolean hasEmitted();

  /** Tells the first operator that its last input has ended. */
  void endInput() throws Exception;

  /** Emits the maximum watermark. Does nothing if that watermark arrives from upstream. */
  default void emitMaxWatermark() throws Exception {}

  /** Makes a source end early, and returns when {@link #hasEnded} is true. */
  default void drain() throws Exception {}

  /** Reads what must be read before a barrier. The caller does not hold the checkpoint lock. */
  default void beforeBarrier() throws Exception {}

  /**
   * Stops a source before the savepoint with which the job stops. Its input does not end.
   *
   * @param aborted says whether that savepoint has been given up
   */
  default void stop(BooleanSupplier aborted) throws Exception {}

  /** Keeps the input's own thread from emitting. The caller holds the checkpoint lock. */
  default void pause() {}

  /** Lets the input go on after {@link #pause}. Throws if it has been stopped for good. */
  default void resume() throws Exception {}

  /** Returns the share of its time that the input's own thread spends in the chain, from 0 to 1. */
  default double share() {
    return 0;
  }

  /** Returns the input's own thread, once it has one. Any thread may call this method. */
  default Optional<Thread> ownThread() {
    return Optional.empty();
  }

  /** Is called after the operators have finished. */
  default void afterFinish() throws Exception {}

  /** Stops the input's threads, because the subtask ends before its input. */
  default void cancel() throws Exception {}
}
