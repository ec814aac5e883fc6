package io.cairn.coordinator.checkpoint.member;

/**
 * The cluster's id counters at the time when a checkpoint was requested. They are written into the
 * checkpoint's metadata. They are captured at the request rather than when the metadata is written,
 * so that every leader writes the same bytes.
 *
 * @param job newest job id
 * @param incarnation newest incarnation
 */
public record CounterFloors(long job, long incarnation) {}
