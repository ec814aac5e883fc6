package io.cairn.api;

/**
 * A {@link KeyedOperator} that also reads a broadcast stream, as a {@link BroadcastOperator} does.
 * Add it with {@link KeyedStream#processBroadcast}.
 *
 * @param <K> the key type
 * @param <T> the record type of the keyed stream
 * @param <B> the record type of the broadcast stream
 * @param <R> the output type
 */
public interface KeyedBroadcastOperator<K, T, B, R> extends KeyedOperator<K, T, R> {

  /**
   * Processes a record of the broadcast stream. Such a record has no key, so this method must not
   * use keyed state.
   */
  void processBroadcast(B record, Output<R> out) throws Exception;
}
