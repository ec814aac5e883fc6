package io.cairn.api;

/**
 * Turns records into others, while each instance also gets all records of another stream: rules, or
 * a table that fits into memory. What is to be kept of them is best a {@link
 * TaskContext#operatorState list} with {@link OperatorState.Redistribution#SAME}.
 *
 * @param <T> what comes in
 * @param <B> what all instances get
 * @param <R> what goes out
 */
public interface BroadcastOperator<T, B, R> extends Operator<T, R> {

  /** A record has come that each instance gets. */
  void processBroadcast(B record, Output<R> out) throws Exception;
}
