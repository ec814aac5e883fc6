package io.cairn.coordinator.state.member;

/**
 * The newest ids that the cluster had allocated when a checkpoint was requested. They are written
 * into the checkpoint's metadata, so that another cluster that restores the checkpoint can allocate
 * its ids above them. They are captured at the request rather than when the metadata is written, so
 * that every leader writes the same bytes.
 *
 * @param job the newest job id
 * @param incarnation the newest incarnation number, which identifies one run of an agent's process
 */
public record CounterFloors(long job, long incarnation) {}
