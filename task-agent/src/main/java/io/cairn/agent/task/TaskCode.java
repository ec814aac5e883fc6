package io.cairn.agent.task;

import java.util.concurrent.CompletableFuture;

/** The user code of one operator, as its machine drives it. */
public interface TaskCode {

  /** Called once, before all else. */
  void open() throws Exception;

  /** All channels are connected; records will come. */
  default void running() throws Exception {}

  /**
   * What time it is, before records and timers: of the first operator of a chain.
   *
   * @param wallMillis since 1970
   */
  default void now(long wallMillis) {}

  /**
   * The time of the stream has come so far; of the first operator of a chain.
   *
   * @param millis see {@link WatermarkValues}
   * @return how far it goes on behind what was emitted
   */
  default long time(long millis) {
    return millis;
  }

  /** The same of the second of two streams alone; before {@link #time}. */
  default void timeOfOther(long millis) {}

  /** How far ahead of the clock the job lets a timestamp be; {@link Long#MAX_VALUE}: any. */
  default long maxAheadMillis() {
    return Long.MAX_VALUE;
  }

  /**
   * Whether it will emit results when the watermark advances, even if no record comes. They would
   * be late for a receiver that took the task for idle.
   */
  default boolean hasPendingResults() {
    return false;
  }

  /** Whether something is due by the time of the stream: then no record comes before it. */
  default boolean isDue() {
    return false;
  }

  /** Does some of it. */
  default void fireDue() throws Exception {}

  /** When the next timer is due, in milliseconds since 1970; {@link Long#MAX_VALUE}: never. */
  default long timerAtMillis() {
    return Long.MAX_VALUE;
  }

  /** Fires some of the timers that are due by now. */
  default void fireTimers(long nowMillis) throws Exception {}

  /** How many records it takes now; of the first operator of a chain. */
  default int room() {
    return Integer.MAX_VALUE;
  }

  /** The end of the input, once in the life of the job. */
  void endOfInput() throws Exception;

  /** Puts what is not keyed state into the task state, before a snapshot. */
  void prepare(long checkpointId) throws Exception;

  /**
   * Completes when what {@link #prepare} left to be done outside is done: before that the snapshot
   * does not count. The task goes on.
   */
  default CompletableFuture<Void> outside() {
    return CompletableFuture.completedFuture(null);
  }

  /** A checkpoint is COMPLETED. May be called again with the same. */
  default void completed(long checkpointId) throws Exception {}

  /** Called once, even if {@link #open} failed half-way. */
  void close() throws Exception;
}
