package io.cairn.api;

/**
 * An operator with keyed state and timers. All records of a key go to the same task, and each state
 * refers to the key of the record that is being processed. Add the operator with {@link
 * KeyedStream#process}.
 *
 * <pre>{@code
 * class CountViews implements KeyedOperator<String, Click, Views> {
 *   private ValueState<Long> count;
 *
 *   public void open(KeyedContext context) {
 *     count = context.value("count", Long.class);
 *   }
 *
 *   public void process(String page, Click click, Output<Views> out) throws Exception {
 *     count.put(count.getOr(0L) + 1);
 *     out.emit(new Views(page, count.get()));
 *   }
 * }
 * }</pre>
 *
 * <p>Each task has its own instance, and one thread calls all of its methods.
 *
 * @param <K> the key type
 * @param <T> the input type
 * @param <R> the output type
 */
public interface KeyedOperator<K, T, R> {

  /**
   * Prepares the operator. It is called once, before all other methods. State and timers can be
   * declared only here.
   */
  void open(KeyedContext context) throws Exception;

  void process(K key, T record, Output<R> out) throws Exception;

  /**
   * Handles a timer of this key that is due. It is called between two records, and all keyed state
   * refers to this key. It is not called after {@link #endOfInput}, so a timer in processing time
   * that is not due when the job ends never fires.
   *
   * @param atMillis the time for which the timer was set, in milliseconds since 1970; never in the
   *     future
   */
  default void onTimer(K key, long atMillis, Output<R> out) throws Exception {}

  /**
   * Handles a {@linkplain KeyedContext#timer named timer} that is due, under the same rules as
   * {@link #onTimer(Object, long, Output)}.
   *
   * @param timer the name of the timer
   */
  default void onTimer(K key, String timer, long atMillis, Output<R> out) throws Exception {}

  /**
   * Emits the final results after all input has been processed. They belong to the job's last
   * checkpoint. This method is called once, and is not called again after a restore from that
   * checkpoint.
   *
   * @param keys lets the operator visit every key of this task that has a given state
   */
  default void endOfInput(Keys<K> keys, Output<R> out) throws Exception {}

  /** Releases the operator's resources. It is called once, even after a failure. */
  default void close() throws Exception {}
}
