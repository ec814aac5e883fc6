package io.cairn.coordinator.replication;

/**
 * An entry that a replica does not apply until a leader has decided which events are refused.
 *
 * @param proposer the id of the coordinator that appended the entry, and that must decide
 */
public record HeldEntry(long index, String proposer) {}
