package io.cairn.agent.task;

/**
 * The {@link TaskCode} of an operator or sink whose inputs all have the same record type.
 *
 * @param <T> the record type
 */
public interface RecordCode<T> extends TaskCode, Receiver<T> {

  /**
   * Processes a record of a broadcast stream. Every instance of the operator receives such a
   * record, and the record has no key.
   */
  default void recordOfAll(T record) throws Exception {
    record(record);
  }
}
