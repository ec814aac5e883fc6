package io.cairn.api;

/**
 * An operator that reads an ordinary stream and a broadcast stream. Every task receives all records
 * of the broadcast stream, such as rules or a table that fits into memory. Keep those records in
 * {@link TaskContext#operatorState operator state} with {@link
 * OperatorState.Redistribution#BROADCAST}. Add the operator with {@link Stream#processBroadcast}.
 *
 * @param <T> the record type of the ordinary stream
 * @param <B> the record type of the broadcast stream
 * @param <R> the output type
 */
public interface BroadcastOperator<T, B, R> extends Operator<T, R> {

  /** Processes a record of the broadcast stream. */
  void processBroadcast(B record, Output<R> out) throws Exception;
}
