package io.cairn.api;

/**
 * A {@link KeyedOperator} that reads two streams with the same key. Both streams share the keyed
 * state. {@link #process} receives the records of the first stream, and {@link #processOther} those
 * of the second. Flink calls this a {@code KeyedCoProcessFunction}.
 *
 * <pre>{@code
 * auctions.keyBy(Auction::id, Long.class)
 *     .with(bids.keyBy(Bid::auction, Long.class))
 *     .process("closing", Closing::new, Sold.class);
 * }</pre>
 *
 * @param <K> the key type
 * @param <L> the record type of the first stream
 * @param <R> the record type of the second stream
 * @param <O> the output type
 */
public interface KeyedPair<K, L, R, O> extends KeyedOperator<K, L, O> {

  /** Processes a record of the second stream. */
  void processOther(K key, R record, Output<O> out) throws Exception;
}
