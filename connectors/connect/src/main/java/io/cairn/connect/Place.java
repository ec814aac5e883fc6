package io.cairn.connect;

/**
 * The Kafka partition, offset and timestamp that a sink connector sees for a record.
 *
 * @param partition the partition of one sink instance, which stays the same until the parallelism
 *     changes
 * @param offset grows by one with each record of an attempt, and is never used twice
 * @param millis the time at which the sink received the record, in epoch milliseconds
 */
record Place(int partition, long offset, long millis) {}
