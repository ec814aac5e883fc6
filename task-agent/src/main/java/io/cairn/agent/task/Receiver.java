package io.cairn.agent.task;

/**
 * Processes the records of one input of an operator. An operator whose inputs have different types
 * has one receiver for each type.
 *
 * @param <T> the record type
 */
public interface Receiver<T> {

  /** Processes one record. */
  void record(T record) throws Exception;
}
