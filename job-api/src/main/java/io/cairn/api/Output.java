package io.cairn.api;

/**
 * Where an operator puts its records. Of the task's thread only.
 *
 * @param <T> the record type; records are serialized at once and may be reused
 */
public interface Output<T> {

  /**
   * Passes one record on. It does not wait for receivers that are slower: then the operator gets no
   * more records until they have caught up.
   *
   * @throws BadRecordException only to a source, for a record that nothing has seen and that cannot
   *     enter the job; the source may go on
   * @throws Exception if the record cannot be serialized or the channel has failed; let it pass
   */
  void emit(T record) throws Exception;

  /** Emits a record to a side output, where {@link Stream#side} reads it. */
  default <S> void emit(SideOutput<S> side, S record) throws Exception {
    throw new UnsupportedOperationException("there is no side output here: " + side.id());
  }

  /**
   * Sends a record that the job refuses to process to the job's {@link JobBuilder#deadLetters
   * dead-letter sink}. If the job has none, the task fails with the reason.
   *
   * @param record its {@code toString} becomes the text of the dead letter
   * @param reason what is wrong with the record; it should not quote the record's values, because
   *     every viewer of the cluster can see a failure
   */
  default void reject(Object record, String reason) throws Exception {
    emit(
        DeadLetter.OUTPUT,
        DeadLetter.of(DeadLetter.Kind.REFUSED, "", String.valueOf(record), reason));
  }

  /**
   * Whether a source that emits several records in one {@link Source#poll} may emit another. If it
   * asks, tests can have a checkpoint between any two records.
   */
  default boolean takesMore() {
    return true;
  }
}
