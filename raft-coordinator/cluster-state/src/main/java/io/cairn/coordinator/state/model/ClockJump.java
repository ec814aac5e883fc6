package io.cairn.coordinator.state.model;

import io.cairn.coordinator.state.value.Field;

/**
 * A jump of the leader's wall clock. It affects only dates that are displayed, and is not part of
 * the replicated state's hash.
 *
 * @param toWallMillis the first time after the jump
 * @param millis its size, which is negative if the clock was set back
 */
public record ClockJump(@Field(1) long toWallMillis, @Field(2) long millis) {}
