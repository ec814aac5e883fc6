package io.cairn.api;

/**
 * Turns one record into another with the help of one value for each key; see {@link
 * KeyedStream#mapWithState}.
 *
 * @param <T> the input type
 * @param <S> the type of the state
 * @param <R> the output type
 */
@FunctionalInterface
public interface StatefulFunction<T, S, R> {
  /**
   * Returns the result for one record, which must not be null. Several threads may call this method
   * at once, each with the state of its own task.
   *
   * @param state the value of the record's key, which is null until it is first put
   */
  R apply(T record, ValueState<S> state) throws Exception;
}
