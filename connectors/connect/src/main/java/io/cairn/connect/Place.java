package io.cairn.connect;

/**
 * The Kafka partition, offset and timestamp that a sink connector sees for a record. Cairn makes up
 * these values, because the record does not come from Kafka.
 *
 * @param partition the partition number of the sink instance. It stays the same until the
 *     parallelism changes.
 * @param offset grows by one with each record, and may jump ahead when the task restarts. No offset
 *     is used twice.
 * @param millis the time at which the sink received the record, in epoch milliseconds
 */
record Place(int partition, long offset, long millis) {}
