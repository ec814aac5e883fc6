package io.cairn.api;

/**
 * An {@link Operator} that can emit after an external event, without receiving a record. {@link
 * Stream#processAsync} uses it to emit the results of asynchronous calls. Such an operator must be
 * the first in its operator chain; see {@link Stream#separateThread}.
 *
 * <p>The task's thread calls all methods.
 *
 * @param <T> the input type
 * @param <R> the output type
 */
@Internal
public interface WakingOperator<T, R> extends Operator<T, R> {

  /**
   * Gives the operator the means to wake its task. It is called before {@code open}.
   *
   * @param wake makes the task call {@link #isReady} soon; any thread may run it
   */
  void wakeBy(Runnable wake);

  /** Returns whether {@link #work} has something to do. */
  boolean isReady();

  /** Emits the results that are ready. It is called between two records. */
  void work(Output<R> out) throws Exception;

  /** Waits for a limited time for all outstanding results, and emits them. */
  default void finish(Output<R> out) throws Exception {}

  /**
   * Returns how many more records the operator accepts now. At 0, the task reads neither records
   * nor barriers until it is woken. If a record arrives nevertheless, the operator must keep it.
   */
  int room();

  /**
   * Returns the share of its limit of open calls that the operator uses now, from 0 to 1. That
   * share of the time in which the task waits counts as busy.
   */
  default double callShare() {
    return 0;
  }

  /** Returns whether the results are emitted in the order of their records. */
  default boolean keepsOrder() {
    return true;
  }

  /**
   * Takes the watermark of the input, and returns the watermark of the output. The operator must
   * hold the watermark back far enough that the results of earlier records are not late.
   */
  default long time(long millis) {
    return millis;
  }
}
