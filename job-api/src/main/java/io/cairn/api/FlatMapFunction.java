package io.cairn.api;

/**
 * Turns one record into any number of records; see {@link Stream#flatMap}.
 *
 * @param <T> the input type
 * @param <R> the output type
 */
@FunctionalInterface
public interface FlatMapFunction<T, R> {
  /** Emits the results for one record. Several threads may call this method at once. */
  void apply(T record, Output<R> out) throws Exception;
}
