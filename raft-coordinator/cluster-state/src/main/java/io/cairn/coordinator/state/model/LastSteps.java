package io.cairn.coordinator.state.model;

import io.cairn.coordinator.state.value.Field;

/**
 * What the steps after a checkpoint's last ack have taken. These times are only displayed, so they
 * are not part of the state's hash.
 *
 * @param metadataMillis the time in which the leader wrote the metadata
 * @param commitMillis the longest time that a sink task has needed for its commit so far
 * @param commitTask that task, if the time is above 0
 */
public record LastSteps(
    @Field(1) long metadataMillis, @Field(2) long commitMillis, @Field(3) int commitTask) {

  /** The value of a checkpoint that has not completed. */
  public static final LastSteps NONE = new LastSteps(0, 0, 0);
}
