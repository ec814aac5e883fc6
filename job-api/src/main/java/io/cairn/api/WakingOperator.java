package io.cairn.api;

/**
 * An {@link Operator} that emits when something has come from outside, though no record does: as
 * {@link Stream#processAsync} needs it. Its stream has a {@link Stream#separateThread}.
 *
 * <p>All methods are called by the operator's thread.
 *
 * @param <T> what comes in
 * @param <R> what goes out
 */
@Internal
public interface WakingOperator<T, R> extends Operator<T, R> {

  /**
   * Called before {@code open}.
   *
   * @param wake makes the task ask {@link #isReady} soon; any thread may run it
   */
  void wakeBy(Runnable wake);

  /** Whether {@link #work} has something to do. */
  boolean isReady();

  /** Emits what is ready; called between two records. */
  void work(Output<R> out) throws Exception;

  /**
   * How many records it takes now. At 0 no more are read, and no barrier, until it is woken; what
   * comes all the same is to be kept.
   */
  int room();

  /**
   * How far the time of the stream goes on, which has come so far. What is emitted for a record
   * that came before must not be later than the time behind it.
   */
  default long time(long millis) {
    return millis;
  }
}
