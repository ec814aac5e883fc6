package io.cairn.agent.task;

import java.util.Set;
import java.util.concurrent.CompletableFuture;

/**
 * The interface through which {@link ChainMachine} runs the user code of one task. Sources,
 * operators, keyed operators and sinks each have an implementation. The methods for watermarks and
 * timers are called only on the first task of an operator chain, and so are {@link #room} and
 * {@link #callShare}.
 */
public interface TaskCode {

  /** Opens the user code. This method is called once, before any record is processed. */
  void open() throws Exception;

  /** Notifies the code that all channels are connected and that records may follow. */
  default void running() throws Exception {}

  /**
   * Sets the processing time for the records and timers that are handled until the next call.
   *
   * @param wallMillis the wall-clock time, in milliseconds since 1970
   */
  default void now(long wallMillis) {}

  /**
   * Passes the input watermark to the code.
   *
   * @param millis the watermark, or a special value of {@link
   *     io.cairn.agent.task.time.WatermarkValues}
   * @return the output watermark, which may be lower while the code holds results back
   */
  default long time(long millis) {
    return millis;
  }

  /**
   * Passes the watermark of the second input to an operator that has two inputs. This method is
   * called before {@link #time}, which passes the combined watermark.
   */
  default void timeOfOther(long millis) {}

  /**
   * Returns how far the job allows a timestamp to be ahead of the wall clock, or {@link
   * Long#MAX_VALUE} if there is no limit.
   */
  default long maxAheadMillis() {
    return Long.MAX_VALUE;
  }

  /**
   * Returns whether the code will emit results when the watermark advances, even without new
   * records. Such a task must not report itself as idle, because its results would then be late
   * downstream.
   */
  default boolean hasPendingResults() {
    return false;
  }

  /** Returns whether event-time timers are due. They must fire before the next record. */
  default boolean isDue() {
    return false;
  }

  /** Fires some of the event-time timers that are due. */
  default void fireDue() throws Exception {}

  /**
   * Returns when the next processing-time timer is due, in milliseconds since 1970, or {@link
   * Long#MAX_VALUE} if there is none.
   */
  default long timerAtMillis() {
    return Long.MAX_VALUE;
  }

  /** Fires some of the processing-time timers that are due. */
  default void fireTimers(long nowMillis) throws Exception {}

  /** Returns how many more records the code can accept right now. */
  default int room() {
    return Integer.MAX_VALUE;
  }

  /** Returns the share of its limit of open asynchronous calls that the code uses, from 0 to 1. */
  default double callShare() {
    return 0;
  }

  /** Returns whether the code has open calls whose results it emits in the order of the records. */
  default boolean hasOrderedCalls() {
    return false;
  }

  /** Notifies the code that its input has ended. This happens once in the life of the job. */
  void endOfInput() throws Exception;

  /**
   * Prepares a snapshot. The code writes all of its non-keyed state into the operator state store.
   */
  void prepare(long checkpointId) throws Exception;

  /**
   * Returns a future that completes when the external work that {@link #prepare} has scheduled is
   * done. The snapshot is not acknowledged before that, but the task continues to process records.
   */
  default CompletableFuture<Void> outside() {
    return CompletableFuture.completedFuture(null);
  }

  /** Notifies the code that a checkpoint is COMPLETED. The same id may be passed repeatedly. */
  default void completed(long checkpointId) throws Exception {}

  /** Closes the user code. This method is called once, even if {@link #open} has failed. */
  void close() throws Exception;

  /**
   * Finishes the open calls before the cut of an upgrade, if this is one of the given operators.
   */
  default void finishIfAmong(Set<String> operators) throws Exception {}
}
