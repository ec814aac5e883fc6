package io.cairn.api;

/**
 * The output to which a source, an operator or a {@code flatMap} function emits its records. Only
 * the task's thread may use it.
 *
 * @param <T> the record type. A record is serialized or copied at once, so the caller may reuse it.
 */
public interface Output<T> {

  /**
   * Emits one record. This method does not wait for slow receivers. Under backpressure, the
   * operator instead gets no more input until they have caught up.
   *
   * @throws BadRecordException if a source emits a record that cannot enter the job. No operator
   *     has seen that record, and the source may continue.
   * @throws Exception if the record cannot be serialized or the channel has failed. Do not catch
   *     it.
   */
  void emit(T record) throws Exception;

  /** Emits a record to a side output, where {@link Stream#side} reads it. */
  default <S> void emit(SideOutput<S> side, S record) throws Exception {
    throw new UnsupportedOperationException("there is no side output here: " + side.id());
  }

  /**
   * Rejects a record that the job's code cannot process. The record goes to the job's {@link
   * JobBuilder#deadLetters dead-letter sink}. If the job has no such sink, the task fails with the
   * given reason.
   *
   * @param record the record, whose {@code toString} becomes the text of the dead letter
   * @param reason what is wrong with the record. It should not quote the record's values, because
   *     any user who may view the cluster's status can read why a task failed.
   */
  default void reject(Object record, String reason) throws Exception {
    emit(
        DeadLetter.OUTPUT,
        DeadLetter.of(DeadLetter.Kind.REFUSED, "", String.valueOf(record), reason));
  }

  /**
   * Returns whether a source may emit another record in the current {@link Source#poll}. If a
   * source checks this, tests can take a checkpoint between any two of its records.
   */
  default boolean takesMore() {
    return true;
  }
}
