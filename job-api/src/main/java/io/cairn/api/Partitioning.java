package io.cairn.api;

/** Which task of the next operator gets a record. */
@Internal
public enum Partitioning {
  /** Instance i to instance i; both parallelisms are equal. */
  FORWARD,
  /** By the key group of the record's key. */
  HASH,
  /** Round robin. */
  REBALANCE,
  /** Every task gets every record. */
  BROADCAST,
  /**
   * Instance i to instance i modulo the parallelism of the receiver. It stands in for round robin
   * before a {@link KeyedOutput}, because it keeps the order of the records.
   */
  POINTWISE
}
