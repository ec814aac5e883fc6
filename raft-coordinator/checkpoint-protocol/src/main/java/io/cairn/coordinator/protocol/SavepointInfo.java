package io.cairn.coordinator.protocol;

/**
 * The additional fields of a checkpoint that is a savepoint.
 *
 * @param name a name that is unique among the job's unfinished and completed savepoints
 * @param who the user who asked for it
 * @param deletedBy the user who deleted it; empty until then
 */
public record SavepointInfo(String name, String who, String deletedBy) {}
