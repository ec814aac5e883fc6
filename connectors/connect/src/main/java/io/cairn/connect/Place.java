package io.cairn.connect;

/**
 * Where a connector that writes thinks a record stands.
 *
 * @param partition of an instance, for as long as the parallelism stays
 * @param offset grows by one with each record of an attempt, and is never used twice
 * @param millis when it was given to the sink, since 1970
 */
record Place(int partition, long offset, long millis) {}
