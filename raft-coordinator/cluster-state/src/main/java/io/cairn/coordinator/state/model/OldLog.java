package io.cairn.coordinator.state.model;

import io.cairn.coordinator.state.value.Field;

/**
 * The finding that the log is an old copy. All jobs are held for as long as the state has it.
 *
 * @param evidence what has shown that the log is old, for people
 * @param caughtUp whether the jobs have adopted the newest checkpoints of the blob store
 * @param obstacle why the leader cannot read those checkpoints; empty if nothing is known
 */
public record OldLog(
    @Field(1) String evidence, @Field(2) boolean caughtUp, @Field(3) String obstacle) {}
