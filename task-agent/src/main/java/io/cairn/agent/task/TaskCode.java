package io.cairn.agent.task;

import java.util.concurrent.CompletableFuture;

/**
 * The interface through which {@link ChainMachine} runs the user code of one task. Sources,
 * operators, keyed operators and sinks each have an implementation. The methods for watermarks,
 * timers and {@link #room} are called only on the first task of a chain.
 */
public interface TaskCode {

  /** Opens the user code. This method is called once, before any record is processed. */
  void open() throws Exception;

  /** Notifies the code that all channels are connected and that records may follow. */
  default void running() throws Exception {}

  /**
   * Sets the processing time for the records and timers of the current step.
   *
   * @param wallMillis the wall-clock time, in milliseconds since 1970
   */
  default void now(long wallMillis) {}

  /**
   * Passes the input watermark to the code.
   *
   * @param millis the watermark, or a special value of {@link WatermarkValues}
   * @return the output watermark, which may be lower while the code holds results back
   */
  default long time(long millis) {
    return millis;
  }

  /**
   * Passes the watermark of the second input alone, for an operator with two inputs. This method is
   * called before {@link #time}.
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
   * records. Such a task must not report itself as idle, or its results would be late downstream.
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

  /** Notifies the code that its input has ended. This happens once in the life of the job. */
  void endOfInput() throws Exception;

  /** Writes everything but keyed state into the operator state, before a snapshot. */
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
}
