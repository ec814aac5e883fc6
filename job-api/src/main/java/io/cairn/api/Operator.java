package io.cairn.api;

/**
 * An operator without keyed state, which turns each record into any number of records. Add it with
 * {@link Stream#process}. Code that needs no resources and no state is simpler as a {@link
 * Stream#map} or a {@link Stream#flatMap}.
 *
 * <pre>{@code
 * class Locate implements Operator<Click, Visit> {
 *   private GeoDatabase database;
 *
 *   public void open(TaskContext context) throws Exception {
 *     database = GeoDatabase.load(context.arguments().text("geo"));
 *   }
 *
 *   public void process(Click click, Output<Visit> out) throws Exception {
 *     out.emit(new Visit(click.page(), database.countryOf(click.address())));
 *   }
 * }
 * }</pre>
 *
 * <p>Each task has its own instance, and one thread calls all of its methods.
 *
 * @param <T> the input type
 * @param <R> the output type
 */
public interface Operator<T, R> {

  /**
   * Prepares the operator. It is called once, before all other methods. After a restore, {@link
   * TaskContext#restored()} holds the last {@link #snapshot}.
   */
  default void open(TaskContext context) throws Exception {}

  void process(T record, Output<R> out) throws Exception;

  /**
   * Emits the final results after all input has been processed. They belong to the job's last
   * checkpoint. This method is called once, and is not called again after a restore from that
   * checkpoint.
   */
  default void endOfInput(Output<R> out) throws Exception {}

  /**
   * Returns the bytes that a checkpoint stores for this task, and that {@link
   * TaskContext#restored()} returns after a restore. By default, nothing is stored.
   */
  default byte[] snapshot() throws Exception {
    return new byte[0];
  }

  /** Releases the operator's resources. It is called once, even after a failure. */
  default void close() throws Exception {}
}
